import { expect, test } from 'vitest';
import { handoutFigures } from './handout';

const step = (frame: number, text: string | null) => ({
  label: 'step',
  name: 'Step',
  text,
  step: frame,
  firstFrame: frame,
  frame,
  nowMs: 0,
});

test.each([
  ['a sandbox run', true, [step(0, null), step(5, null)], [0, 3, 8]],
  ['a branch of a lesson', true, [step(0, 'A'), step(4, 'B'), step(5, null)], [0, 4, 8]],
  ['a lesson', false, [step(0, 'A'), step(5, null)], [0, 5]],
  ['a lesson with only its start', false, [step(0, 'A')], [0, 3, 8]],
])('the figures of %s', (_name, isOwn, beats, frames) => {
  const figures = handoutFigures({ isOwn, beats, questions: [] }, [0, 3, 8]);
  expect(figures.map(({ frame }) => frame)).toEqual(frames);
});
