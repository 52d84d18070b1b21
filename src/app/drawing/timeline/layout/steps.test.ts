import { describe, expect, it } from 'vitest';
import type { QuestionInfo, StepInfo } from '#worker/protocol/index';
import { labelWidth } from './layout';
import { frameScale } from './scale';
import { chooseLabels, markerAt, markersOf, withCurrent, type Marker } from './steps';
import { chapterOverview, chapterSteps, stepsAt } from './testing/chapter';

const scale = frameScale({ left: 100, width: 1100, frames: 11 });
const lesson = { steps: chapterSteps, commands: [], questions: [] };
const names = (markers: readonly Marker[]): string[] => markers.map(({ name }) => name);
const askedAt = (frame: number): QuestionInfo => ({ askedAt: frame }) as QuestionInfo;
const commands = (at: Record<string, number>): StepInfo[] =>
  stepsAt(at).map((step) => ({ ...step, text: null }));

describe('markersOf', () => {
  it('lists the steps of a lesson, and capitalizes only plain words', () => {
    const steps = stepsAt({ start: 0, 'in time': 2, 'acks=1': 4 });
    expect(names(markersOf({ ...lesson, steps }, chapterOverview, scale, 11))).toEqual([
      'Start',
      'In time',
      'acks=1',
    ]);
  });

  it('labels the steps of a run’s story, but not its commands', () => {
    const automatic = {
      kind: 'election',
      shownAt: 7,
      isCommanded: false,
      atMs: 0,
      isDiscovery: true,
      nameByPartition: null,
    } as const;
    const steps = stepsAt({ start: 0, 'Broker 2 is elected': 8 }).map((step) =>
      step.frame === 0 ? step : { ...step, automatic },
    );
    const run = { steps, commands: commands({ produce: 2 }), questions: [] };
    const markers = markersOf(run, chapterOverview, scale, 9);
    expect(markers.map(({ name, frame }) => [name, frame])).toEqual([
      ['Start', 0],
      ['Produce', 2],
      ['Broker 2 is elected', 7],
    ]);
    expect(names(chooseLabels(markers, scale))).toEqual(['Start', 'Broker 2 is elected']);
  });

  it('marks questions at and between steps, and nothing in the hidden frames', () => {
    const run = { ...lesson, questions: [2, 3, 7].map(askedAt) };
    expect(
      markersOf(run, chapterOverview, scale, 4).map(({ name, hasQuestion }) => [name, hasQuestion]),
    ).toEqual([
      ['Start', false],
      ['Append', true],
      ['', true],
    ]);
  });
});

describe('the labels', () => {
  const steps = stepsAt(
    Object.fromEntries(
      Array.from({ length: 40 }, (_, step) => [`Followers fetch ${step}`, 2 * step]),
    ),
  );

  it.each([280, 700, 1100])(
    'are whole, apart and inside %i px, with the current one among them',
    (width) => {
      const dense = frameScale({ left: 80, width, frames: 79 });
      const markers = markersOf({ ...lesson, steps }, chapterOverview, dense, 79);
      const chosen = chooseLabels(markers, dense);
      for (const current of markers) {
        const labels = withCurrent(chosen, current, dense);
        expect(names(labels)).toContain(current.name);
        expect(labels.length).toBeLessThanOrEqual(7);
        labels.forEach(({ name, left, right }, index) => {
          expect(right - left).toBeGreaterThan(labelWidth(name));
          expect(left).toBeGreaterThanOrEqual(labels[index - 1]?.right ?? 0);
          expect(right).toBeLessThanOrEqual(dense.right + 8);
        });
      }
    },
  );

  it('go to questions first', () => {
    const dense = frameScale({ left: 80, width: 700, frames: 79 });
    const markers = markersOf(
      { ...lesson, steps, questions: [askedAt(2)] },
      chapterOverview,
      dense,
      79,
    );
    expect(chooseLabels(markers, dense)[0]).toMatchObject({ frame: 2, hasQuestion: true });
  });
});

it('markerAt finds a step by its label or its tick', () => {
  const markers = markersOf(lesson, chapterOverview, scale, 11);
  const labels = chooseLabels(markers, scale);
  expect(markerAt(scale.center(2) + 40, markers, labels)?.frame).toBe(2);
  expect(markerAt(scale.center(2) + 40, markers, [])).toBeNull();
  expect(markerAt(scale.center(5) - 6, markers, [])?.frame).toBe(5);
});
