import { describe, expect, it } from 'vitest';
import type { InvariantInfo, Mark } from '#worker/protocol/index';
import { emphasisOf } from './glyphs';
import { violationMarks, MARK_SPACING, placeMarks } from './marks';
import { frameScale } from './scale';
import { marked, chapterOverview } from './testing/chapter';
import { IMPORTANCE } from '#engine/importance';

const wide = frameScale({ left: 134, width: 1100, frames: 11 });

describe('placeMarks', () => {
  it('keeps every mark in the middle of its column when there is room', () => {
    const placed = placeMarks(chapterOverview.marks, wide);
    expect(placed.map(({ frame }) => frame)).toEqual([0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10]);
    expect(placed[5]).toEqual({
      frame: 5,
      mark: 'refused',
      importance: IMPORTANCE.failure,
      x: 684,
    });
  });

  it('keeps the most important of marks that are too near', () => {
    const kept = (...marks: Mark[]): Mark | undefined =>
      placeMarks(marks.map(marked), frameScale({ left: 0, width: 10, frames: marks.length }))[0]
        ?.mark;
    expect(kept('clock', 'fetch', 'append', 'acknowledged')).toBe('acknowledged');
    expect(kept('acknowledged', 'highWatermark', 'isrGrew')).toBe('isrGrew');
    expect(kept('isrShrank', 'elected', 'refused', 'append')).toBe('elected');
    expect(kept('crashed', 'refused', 'isrShrank', 'append')).toBe('isrShrank');
  });

  it('never places two marks nearer than the spacing', () => {
    const kinds: readonly Mark[] = ['fetch', 'append', 'refused', 'elected', 'clock'];
    const marks = Array.from({ length: 2000 }, (_, frame) =>
      marked(kinds[(frame * 7) % kinds.length] ?? 'fetch', frame * 50),
    );
    const scale = frameScale({ left: 134, width: 1110, frames: 100_000 });
    const xs = placeMarks(marks, scale).map(({ x }) => x);
    expect(xs.length).toBeGreaterThan(35);
    xs.slice(1).forEach((x, at) => {
      expect(x - (xs[at] ?? 0)).toBeGreaterThan(MARK_SPACING - 0.1);
    });
  });
});

describe('emphasisOf', () => {
  it('is high for elections, medium for the ISR and failures, and low for the rest', () => {
    const { leadership, isr, failure, idle, replication, write, acknowledgement, learning } =
      IMPORTANCE;
    expect([leadership, isr, failure].map(emphasisOf)).toEqual(['high', 'medium', 'medium']);
    const rest = [idle, replication, write, acknowledgement, learning];
    expect(new Set(rest.map(emphasisOf))).toEqual(new Set(['low']));
  });

  it('never hides a mark behind one with less emphasis', () => {
    const order = ['high', 'medium', 'low'];
    const levels = Object.values(IMPORTANCE).toSorted((a, b) => b - a);
    const places = levels.map((level) => order.indexOf(emphasisOf(level)));
    expect(places).toEqual(places.toSorted((a, b) => a - b));
  });
});

describe('violationMarks', () => {
  const broken = (id: string, frame: number | null): InvariantInfo => ({
    id,
    statement: id,
    source: '',
    broken: frame === null ? null : { frame, finding: `${id} at ${frame}`, expected: false },
  });

  it('shows an invariant where it first breaks, none that holds', () => {
    const marks = violationMarks([broken('a', null), broken('b', 8)], wide, 11);
    expect(marks).toMatchObject([{ frame: 8, invariants: [{ id: 'b' }] }]);
  });

  it('joins invariants that break at one place, in the order of frames', () => {
    const marks = violationMarks([broken('a', 9), broken('b', 3), broken('c', 9)], wide, 11);
    expect(marks.map(({ invariants }) => invariants.map(({ id }) => id))).toEqual([
      ['b'],
      ['a', 'c'],
    ]);
  });

  it('marks a violation in each partition, or only that of the open one', () => {
    const first = { frame: 3, finding: 'first', expected: false, partition: 't-0' };
    const later = [{ ...first, frame: 8, finding: 'later', partition: 't-1' }];
    const invariants = [{ ...broken('a', null), broken: { ...first, later } }, broken('b', 5)];
    const framesIn = (partition: string | null) =>
      violationMarks(invariants, wide, 11, partition).map(({ frame }) => frame);
    expect([null, 't-0', 't-1', 't-2'].map(framesIn)).toEqual([[3, 5, 8], [3, 5], [5, 8], [5]]);
  });

  it('hides what breaks in the future', () => {
    expect(violationMarks([broken('a', 9)], wide, 5)).toEqual([]);
  });
});
