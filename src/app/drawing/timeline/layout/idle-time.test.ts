import { expect, it } from 'vitest';
import { idleMarks } from './idle-time';
import { frameScale } from './scale';

const gaps = [
  { frame: 3, ms: 900 },
  { frame: 4, ms: 4_321 },
  { frame: 9, ms: 30_000 },
];
const marksAt = (width: number): unknown[] =>
  idleMarks(gaps, frameScale({ left: 0, width, frames: 11 })).map(({ x, label }) => [x, label]);

it('marks idle time before its frame, with its duration', () => {
  expect(marksAt(1100)).toEqual([
    [300, '900 ms'],
    [400, '4.3 s'],
    [900, '30 s'],
  ]);
});

it('keeps the longer of two that would touch, and leaves out a duration that does not fit', () => {
  expect(marksAt(121)).toEqual([
    [44, '4.3 s'],
    [99, null],
  ]);
});
