import { expect, test } from 'vitest';
import type { StepInfo, QuestionInfo } from '#worker/protocol/index';
import { letterOf, positionOf, stopFrom, stopsOf, stopsTo } from './stops';

const step = (label: string, firstFrame: number, frame: number): StepInfo => ({
  label,
  mark: 'append',
  name: label,
  commandNumber: frame,
  firstFrame,
  frame,
  nowMs: 0,
  text: null,
});

const question = (askedAt: number, answeredAt: number): QuestionInfo => ({
  commandNumber: answeredAt,
  askedAt,
  answeredAt,
  ask: 'What then?',
  choices: [],
  right: 0,
  about: { of: 'isr' },
  leadUp: null,
  corrects: null,
});

const run = {
  steps: [step('start', 0, 0), step('append', 1, 2), step('shrink', 3, 5)],
  questions: [question(2, 5)],
};

test('a question is its own stop between two steps, in both directions', () => {
  const stops = stopsOf(run);
  const names = stops.map(({ step: at }) => at?.label ?? '?');
  expect(names).toEqual(['start', 'append', '?', 'shrink']);
  const walk = (place: { frame: number; asking: boolean }, direction: -1 | 1): string[] => {
    const stop = stopFrom(stops, place, direction);
    if (stop === null) return [];
    return [stop.step?.label ?? '?', ...walk(positionOf(stop), direction)];
  };
  expect(walk({ frame: 0, asking: false }, 1)).toEqual(['append', '?', 'shrink']);
  expect(walk({ frame: 5, asking: false }, -1)).toEqual(['?', 'append', 'start']);
  // From the middle of a step, too.
  expect(walk({ frame: 4, asking: false }, -1)).toEqual(['?', 'append', 'start']);
  expect(walk({ frame: 1, asking: false }, 1)).toEqual(['append', '?', 'shrink']);
});

test('the step after a question answers it, even if that step has no label', () => {
  expect(stopsOf(run).find(({ answers }) => answers !== null)?.step?.label).toBe('shrink');
  const bare = stopsOf({ ...run, questions: [question(2, 4)] });
  expect(bare.map(({ frame }) => frame)).toEqual([0, 2, 2, 4, 5]);
  expect(bare[3]?.answers?.answeredAt).toBe(4);
});

test('a playlist step includes the question before it and nothing else', () => {
  const stops = stopsOf(run);
  const names = (label: string) => stopsTo(stops, label).map(({ step: at }) => at?.label ?? '?');
  expect(names('start')).toEqual(['start']);
  expect(names('append')).toEqual(['append']);
  expect(names('shrink')).toEqual(['?', 'shrink']);
  expect(names('no such step')).toEqual([]);
});

test('choices are lettered from A', () => {
  expect([0, 3].map(letterOf)).toEqual(['A', 'D']);
});
