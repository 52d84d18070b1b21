import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { COURSE } from '#content/course/order';
import { defined } from '#sim/core/testing/defined';
import { caseCount, SEED } from '#testing/random-cases';
import { createRunContext } from '../run/context';
import { realSimulator } from '../run/testing/real-simulator';
import { createUiContext } from '../ui/context';
import { isTold } from '#drawing/timeline/secrets';
import { sliderText } from './slider-text';
import { TimelineState } from './timeline-state.svelte';

async function open(scenarioId: string) {
  const context = createRunContext({
    simulator: realSimulator(undefined, { scenarios }).simulator,
    ui: createUiContext(),
    reducedMotion: () => true,
    asksQuestions: () => true,
  });
  const { session } = context;
  await session.open({ type: 'openScenario', scenarioId, at: 0 });
  const [run, overview] = [defined(session.run), defined(session.overview)];
  const range = { first: 0, last: Infinity };
  const timeline = new TimelineState(context, () => ({ run, overview, range, thin: false }));
  timeline.width = 800;
  return { context, session, run, timeline };
}

const LESSON_7 = 'deposed-leader-is-fenced';
const others = scenarios
  .map(({ id }) => id)
  .filter((id) => !(COURSE as readonly string[]).includes(id));

const drawn = await fc.sample(fc.noBias(fc.constantFrom(...others)), {
  seed: SEED,
  numRuns: caseCount(5),
});

test.each([...COURSE, ...drawn])(
  'the timeline of %s fits, and gives no answer away',
  async (id) => {
    const { context, session, run, timeline } = await open(id);
    expect(timeline.axis.length).toBeCloseTo(800);
    for (const { askedAt } of run.questions)
      for (const position of [0, Math.max(0, askedAt - 0.5), askedAt]) {
        await session.seek(position);
        const { view, told, steps } = timeline;
        expect(told).toBeLessThanOrEqual(askedAt);
        const named = view.pieces.flatMap((piece) =>
          isTold(piece, told) ? (piece.step ?? []) : [],
        );
        expect(named.filter(({ frame }) => frame > askedAt)).toEqual([]);
        const spoken = sliderText(context, steps, told);
        expect(steps.filter(({ frame, name }) => frame > askedAt && spoken.endsWith(name))).toEqual(
          [],
        );
      }
  },
);

test('a lesson shows the chapters up to the playhead’s', async () => {
  const { session, run, timeline } = await open(LESSON_7);
  const [, first, second] = run.steps.map(({ frame }) => frame);
  expect(timeline.shownTo).toBe(0);
  await session.seek(defined(first));
  expect(timeline.shownTo).toBe(first);
  await session.seek(defined(first) + 0.1);
  expect(timeline.shownTo).toBe(second);
});

test('a narrow timeline follows the playhead, but not under a pressed pointer', async () => {
  const { session, timeline } = await open(LESSON_7);
  timeline.width = 200;
  expect(timeline.offset).toBe(0);
  timeline.press(true);
  await session.seek(session.lastFrame);
  expect(timeline.offset).toBe(0);
  timeline.press(false);
  expect(timeline.offset).toBeCloseTo(timeline.axis.length - 200);
});
