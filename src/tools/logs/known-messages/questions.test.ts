import { expect, test } from 'vitest';
import { questionGroups } from '#content/questions/index';
import { KEYWORDS } from './keywords';

test('the answers to the common questions name only known messages', () => {
  const names = questionGroups
    .flatMap(({ questions }) => questions)
    .flatMap(({ sections = [] }) => sections)
    .flatMap(({ messages }) => messages);
  expect(names).toContain('UNDER_MIN_ISR');
  expect(names.filter((name) => !(name in KEYWORDS))).toEqual([]);
});
