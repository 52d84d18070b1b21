import { expect, it } from 'vitest';
import { idleMarks } from './idle-time';
import { frameScale } from './scale';

const gaps = [
  { frame: 3, ms: 90_000 },
  { frame: 4, ms: 432_100 },
  { frame: 9, ms: 3_000_000 },
];
const marksAt = (width: number): number[] =>
  idleMarks(gaps, frameScale({ left: 0, width, frames: 11 })).map(({ x }) => x);

it('marks idle time before its frame', () => {
  expect(marksAt(1100)).toEqual([300, 400, 900]);
});

it('keeps the longer of two that would touch', () => {
  expect(marksAt(121)).toEqual([44, 99]);
});
