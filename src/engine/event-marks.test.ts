import { expect, test } from 'vitest';
import { mostImportantFrame } from './event-marks';
import type { Mark } from './mark';

const WRITE: readonly Mark[] = [
  'append',
  'waiting',
  'fetch',
  'highWatermark',
  'acknowledged',
  'clock',
];

test('a wait is the most important event only until the write is acknowledged', () => {
  expect(mostImportantFrame(WRITE, 0, 4)).toBe(1);
  expect(mostImportantFrame(WRITE, 0, WRITE.length)).toBe(4);
});

test('an empty range has no frame', () => {
  expect(mostImportantFrame(WRITE, 2, 2)).toBeNull();
});
