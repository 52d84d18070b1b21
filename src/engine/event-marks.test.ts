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

test('of a write, the append and the acknowledgement are told, but not the wait between them', () => {
  expect(mostImportantFrame(WRITE, 0, 3)).toBe(0);
  expect(mostImportantFrame(WRITE, 0, WRITE.length)).toBe(4);
});

test('an empty range has no frame', () => {
  expect(mostImportantFrame(WRITE, 2, 2)).toBeNull();
});
