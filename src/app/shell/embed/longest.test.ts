import { expect, test } from 'vitest';
import { longest } from './longest';

test('the longest texts come first, each once', () => {
  expect(longest(['aa', 'a', 'aaaa', 'aa', 'aaa', ''])).toEqual(['aaaa', 'aaa', 'aa']);
  expect(longest([])).toEqual([]);
});
