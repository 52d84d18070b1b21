import { expect, test } from 'vitest';
import { longest } from './longest';

test('only the longest captions are measured', () => {
  const lengths = [3, 10, 1, 9, 2, 8, 4, 7, 5, 6];
  expect(longest(lengths, (length) => length)).toEqual([10, 9, 8, 7, 6, 5, 4, 3]);
  expect(longest([], () => 0)).toEqual([]);
});
