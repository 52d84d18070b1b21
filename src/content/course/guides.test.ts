import { expect, test } from 'vitest';
import { guidesOf, transitionOf } from './guides';
import { COURSE } from './order';

test.each(COURSE)('the folder of %s has a guide with a transition', (id) => {
  expect(guidesOf(id)).not.toEqual([]);
  expect(transitionOf(id)).toMatch(/[.?]$/);
});
