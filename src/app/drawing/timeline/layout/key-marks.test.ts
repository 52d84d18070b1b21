import { pairs, range } from 'd3';
import { expect, test } from 'vitest';
import { IMPORTANCE } from '#engine/importance';
import type { Mark } from '#engine/mark';
import { keyMarksOf, withWords } from './key-marks';
import { frameScale } from './scale';

const scale = frameScale({ left: 0, width: 300, frames: 300 });
const at = (frame: number, mark: Mark, kind: keyof typeof IMPORTANCE) => ({
  frame,
  mark,
  importance: IMPORTANCE[kind],
});

test.each([0, 150, 297])(
  'neighbours from frame %i make room for each other within the axis',
  (first) => {
    const marks = keyMarksOf(
      [
        at(first, 'isrShrank', 'isr'),
        at(first + 1, 'append', 'write'),
        at(first + 2, 'highWatermark', 'write'),
      ],
      scale,
    );
    expect(marks.map(({ mark }) => mark)).toEqual(['isrShrank', 'highWatermark']);
    expect(pairs(marks, (one, next) => next.x - one.x)[0]).toBeGreaterThanOrEqual(15.5);
    expect(marks.filter(({ x }) => x < 0 || x > 300)).toEqual([]);
  },
);

test('in a crowd, the least important goes', () => {
  const marks = [
    at(10, 'highWatermark', 'write'),
    at(11, 'elected', 'leadership'),
    at(12, 'isrGrew', 'isr'),
    at(13, 'lost', 'loss'),
  ];
  expect(keyMarksOf(marks, scale).map(({ mark }) => mark)).toEqual(['elected', 'isrGrew', 'lost']);
});

test('steady writes do not fill the row', () => {
  const writes = range(0, 300, 10).map((frame) => at(frame, 'highWatermark', 'write'));
  expect(keyMarksOf([...writes, at(295, 'refused', 'failure')], scale)).toMatchObject([
    { frame: 295 },
  ]);
});

test('a mark has its name where there is room, and not before its question is answered', () => {
  const marks = keyMarksOf(
    [at(5, 'elected', 'leadership'), at(25, 'isrShrank', 'isr'), at(250, 'isrGrew', 'isr')],
    scale,
  );
  const namesUntil = (until: number) =>
    withWords(marks, [], { scale, until }).map(
      ({ words }) => words && [words.text, words.isBefore],
    );
  expect(namesUntil(300)).toEqual([undefined, ['ISR shrinks', false], ['ISR expands', true]]);
  expect(namesUntil(100)).toEqual([undefined, ['ISR shrinks', false], undefined]);
});
