import { expect, it } from 'vitest';
import { bandOf } from './bands';
import { hideFuture } from './hide-future';
import { idleMarks } from './idle-time';
import { layoutOf } from './layout';
import { placeMarks } from './marks';
import { frameScale } from './scale';
import { chooseLabels, markersOf } from './steps';
import { targetAt, type Target } from './target';
import { chapterOverview, chapterSteps } from './testing/chapter';

const layout = layoutOf({ width: 1200, names: ['1', '2'], detailed: true, touch: false });
const scale = frameScale({ left: layout.left, width: layout.width, frames: 11 });

function at(x: number, y: number, until = 11): Target {
  const overview = hideFuture({ ...chapterOverview, gaps: [{ frame: 5, ms: 9_000 }] }, until);
  const markers = markersOf(
    { steps: chapterSteps, commands: [], questions: [] },
    overview,
    scale,
    until,
  );
  const bands = [1, 2].map((broker) => bandOf(overview, broker, scale, { until }));
  const idle = idleMarks(overview.gaps, scale);
  const marks = placeMarks(overview.marks, scale);
  const labels = chooseLabels(markers, scale);
  return targetAt(
    { x, y },
    { overview, layout, scale, until, bands, idle, marks, markers, labels },
  );
}

it('describes what each row has under the pointer', () => {
  const tooltip = (y = 0): string => at(scale.center(5), y).tooltip;
  expect(at(scale.start(5), 5).tooltip).toBe('9 s of idle time skipped before frame 5');
  expect(tooltip(layout.bands[1]?.top)).toBe('Broker 2, from frame 3: out of sync');
  expect(tooltip(layout.details?.offsets.top)).toMatch(/\(LEO\) 1, high watermark \(HW\) 1$/);
  expect(tooltip(layout.details?.events.top)).toBe('Frame 5: a produce request is rejected');
  expect(tooltip(layout.ticksTop)).toBe('Refuse (frame 5)');
});

it('goes to a step from its label, to an event from its mark, and between two frames from a band', () => {
  const x = scale.center(2) + 56;
  expect(at(x, layout.stepsY)).toMatchObject({ position: 2, isMark: true });
  expect(at(scale.center(2.6), 40).position).toBeCloseTo(2.6);
  expect(at(scale.center(5) + 9, layout.marksY)).toMatchObject({ position: 5, isMark: true });
});

it('says nothing about hidden frames', () => {
  for (let y = 0; y < layout.height; y += 4) {
    for (const x of [scale.center(5), scale.center(7), scale.center(9)]) {
      expect(at(x, y, 5).tooltip).toMatch(/^(Hidden until the answer is shown|Frame \d+)$/);
    }
  }
});
