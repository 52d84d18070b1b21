import { expect, test } from 'vitest';
import { IS_FULL, sampled, sampleSize } from './sweep';

const CASES = ['a', 'b', 'c', 'd', 'e', 'f', 'g'];

test.each([
  [3, 0, 'adg'],
  [3, 4, 'be'],
  [10, 9, 'c'],
])('a stride of %i from %i samples %s, and a full run takes all', (stride, offset, sample) => {
  expect(sampled(CASES, stride, offset).join('')).toBe(IS_FULL ? 'abcdefg' : sample);
});

test('a random sample is never empty, and a full run has the whole size', () => {
  expect([1, 100].map(sampleSize)).toEqual(IS_FULL ? [1, 100] : [1, 25]);
});
