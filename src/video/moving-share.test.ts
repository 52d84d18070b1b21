import { expect, test } from 'vitest';
import { scenarios } from '../content/catalogue';
import { COURSE } from '../content/course/order';
import { sampled } from '../testing/sweep';
import { Session } from '../app/run/session.svelte';
import { realSimulator } from '../app/run/testing/real-simulator';
import { videoMs } from './layout/frames';
import { readingMs, shotsOf } from './layout/pacing';
import type { Shot, VideoScript } from './layout/script';
import { totalMs } from './layout/spread';
import { scriptOfRun } from './script-of-run';

async function scriptOf(scenarioId: string): Promise<VideoScript> {
  const session = new Session(realSimulator(undefined, { scenarios }).simulator);
  await session.start({ type: 'openScenario', scenarioId, at: 0 });
  const script = await scriptOfRun(session);
  if (script === null) throw new Error(`${scenarioId} did not open`);
  return script;
}

/** Whether a message, a mark or a countdown moves in the middle of a shot. */
function isMoving(script: VideoScript, { frame, moves, progress: [from, to] = [0, 1] }: Shot) {
  let leftMs = ((from + to) / 2) * (script.durations[frame] ?? 0);
  const span = script.spans?.[frame]?.find(({ ms }) => (leftMs -= ms) < 0);
  return moves && ['flight', 'slide', 'countdown'].includes(span?.kind ?? '');
}

test.each(sampled(COURSE, 6, 2))(
  'the stage moves for half of the video of %s, outside cards, questions and answers',
  async (id) => {
    const script = await scriptOf(id);
    const all = shotsOf(script, 1);
    const shots = all.filter(({ words }) => words.kind === 'text' && words.letter === null);
    const share = videoMs(shots.filter((shot) => isMoving(script, shot))) / videoMs(shots);
    expect(share).toBeGreaterThanOrEqual(0.5);

    for (const [frame, ms] of script.durations.entries()) {
      expect(totalMs(script.spans?.[frame] ?? [])).toBeCloseTo(ms);
    }
    for (const { frame, text: whole } of script.beats) {
      const text = frame === 0 ? whole?.slice(script.problem?.length).trim() : whole;
      const step = all.filter(({ words }) => words.kind === 'text' && words.text === text);
      expect(Math.ceil(videoMs(step))).toBeGreaterThanOrEqual(readingMs(text ?? ''));
      const still = step.find((shot) => shot.frame === frame && !shot.moves);
      expect(still?.ms).toBeGreaterThanOrEqual(2_000);
    }
  },
);

test.each(
  sampled(
    scenarios.map(({ id }) => id),
    30,
    5,
  ),
)('the video of %s shows only its author’s words, and no answer early', async (id) => {
  const script = await scriptOf(id);
  const shots = shotsOf(script, 1);
  const authored = [
    ...script.beats.map(({ text, name }) => text ?? name),
    ...script.questions.map(({ choices, right }) => choices[right]?.label),
  ].join('\n');
  for (const { words } of shots) if (words.kind === 'text') expect(authored).toContain(words.text);
  for (const { answeredAt } of script.questions) {
    const shown = shots.findIndex(({ frame, moves }) => frame === answeredAt && !moves);
    const stated = shots.findIndex(({ words }) => words.kind === 'text' && words.at >= answeredAt);
    expect(stated).toBe(shown + 1);
    expect(shots[stated]?.line?.text).toMatch(/^Answer [A-Z]\./);
  }
  expect(shots.map(({ words }) => words.kind).join()).toMatch(/^card,((text|question),)+card$/);
});

test.each(sampled(COURSE, 6, 1))(
  'the stage of %s moves within 5 s of the title card',
  async (id) => {
    const shots = shotsOf(await scriptOf(id), 1);
    expect(
      videoMs(
        shots.slice(
          1,
          shots.findIndex(({ moves }) => moves),
        ),
      ),
    ).toBeLessThanOrEqual(5_000);
  },
);

test('a wait counts as motion only while its countdown is on the stage', async () => {
  const { beats, spans = [] } = await scriptOf('leader-failover');
  const kindsAt = (wanted: string) =>
    spans[beats.find(({ label }) => label === wanted)?.frame ?? 0]?.map(({ kind }) => kind);
  // The controller shows the session only once heartbeats have been missed.
  expect(kindsAt('unavailable')).toEqual(['pause', 'wait', 'flight', 'countdown', 'slide']);
});
