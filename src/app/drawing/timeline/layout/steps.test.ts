import { describe, expect, it } from 'vitest';
import type { QuestionInfo, StepInfo } from '#worker/protocol/index';
import { labelWidth } from './layout';
import { frameScale } from './scale';
import { chooseLabels, markerAt, markersOf, withCurrent, type Marker } from './steps';
import { chapterOverview, chapterSteps, marked, stepsAt } from './testing/chapter';

const scale = frameScale({ left: 100, width: 1100, frames: 11 });
const lesson = { beats: chapterSteps, questions: [], isOwn: false };
const names = (markers: readonly Marker[]): string[] => markers.map(({ name }) => name);
const askedAt = (frame: number): QuestionInfo => ({ askedAt: frame }) as QuestionInfo;
const commands = (at: Record<string, number>): StepInfo[] =>
  stepsAt(at).map((step) => ({ ...step, text: null }));

describe('markersOf', () => {
  it('lists the steps of a lesson, and capitalizes only plain words', () => {
    const beats = stepsAt({ start: 0, 'in time': 2, 'acks=1': 4 });
    expect(names(markersOf({ ...lesson, beats }, chapterOverview, scale, 11))).toEqual([
      'Start',
      'In time',
      'acks=1',
    ]);
  });

  it('lists the key events and commands of a run without a lesson', () => {
    const run = { beats: commands({ produce: 2, promote: 8 }), questions: [], isOwn: true };
    const markers = markersOf(run, chapterOverview, scale, 9);
    expect(names(markers)).toEqual([
      'Produce',
      'ISR shrinks',
      'Write rejected',
      'ISR expands',
      'Election',
    ]);
    expect(names(chooseLabels(markers, scale))).not.toContain('Produce');
  });

  it('names a zone failure instead of its crashes, and a later crash as such', () => {
    const run = { beats: commands({ fail: 3, crash: 5 }), questions: [], isOwn: true };
    const marks = [
      marked('zoneFailed', 1),
      ...[2, 3, 5].map((frame) => marked('crashed', frame)),
    ] as const;
    const events = markersOf(run, { marks, unassigned: [] }, scale, 9).filter(
      ({ kind }) => kind === 'event',
    );
    expect(names(events)).toEqual(['Zone fails', 'Crash']);
  });

  it('changes from steps to key events where a branch leaves the lesson', () => {
    const run = { beats: stepsAt({ start: 0, refuse: 5 }), questions: [], isOwn: true };
    expect(names(markersOf(run, chapterOverview, scale, 9))).toEqual([
      'Start',
      'Refuse',
      'ISR expands',
      'Election',
    ]);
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
  const beats = stepsAt(
    Object.fromEntries(
      Array.from({ length: 40 }, (_, step) => [`Followers fetch ${step}`, 2 * step]),
    ),
  );

  it.each([280, 700, 1100])(
    'are whole, apart and inside %i px, with the current one among them',
    (width) => {
      const dense = frameScale({ left: 80, width, frames: 79 });
      const markers = markersOf({ ...lesson, beats }, chapterOverview, dense, 79);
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
      { ...lesson, beats, questions: [askedAt(2)] },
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
