import { sum } from 'd3';
import * as fc from 'fast-check';
import { expect, test, vi } from 'vitest';
import { scenarios } from '#content/catalogue';
import { caseCount, SEED } from '#testing/random-cases';
import { CuedDocument } from '#app/show/cues/document.svelte.ts';
import { newSandbox } from '#app/sandbox/new-sandbox';
import { Session } from '#app/run/session.svelte.ts';
import { realSimulator } from '#app/run/testing/real-simulator';
import { bottomOf, rightOf } from '#drawing/layout/geometry';
import { cameraOf } from './layout/camera';
import { linesOf } from './layout/captions';
import { stillsOf, videoMs } from './layout/frames';
import { frozenShareOf, keyEventOf } from './layout/motion';
import { shotsOf } from './layout/pacing';
import { readingMs } from './layout/reading';
import { shotsOfClip } from './layout/range';
import type { Part, VideoScript } from './layout/script';
import { opened, scriptOf as scriptOfDocument, sharedVideo } from './testing/documents';
import { LESSONS } from './testing/lessons';

const scriptOf = async (id: string) => (await sharedVideo(id)).script;

const textOf = ({ words }: Pick<Part, 'words'>): string | null =>
  words.kind === 'text' && words.isName !== true ? words.text : null;

function spokenShots(script: VideoScript, msPerLetter = 60) {
  const speech = new Map(
    linesOf(shotsOf(script, 1)).map(({ id, text }) => [id, { ms: text.length * msPerLetter }]),
  );
  return shotsOf(script, 1, { speech });
}

test.each(LESSONS)(
  'the stage of %s is frozen for at most 35 percent of its speech, and a reader has time for each caption',
  async (id) => {
    const script = await scriptOf(id);
    const all = shotsOf(script, 1);
    expect(frozenShareOf(spokenShots(script))).toBeLessThanOrEqual(0.35);
    for (const { frame, cue, words } of script.parts) {
      if (words.kind !== 'text' || words.text === '') continue;
      const step = all.filter((shot) => shot.cue === cue && textOf(shot) !== null);
      expect(Math.ceil(videoMs(step))).toBeGreaterThanOrEqual(readingMs(words.text));
      if (frame > 0)
        expect(step.find((shot) => shot.frame === frame && !shot.moves)?.ms).toBeGreaterThanOrEqual(
          600,
        );
    }
  },
);

test.each(LESSONS)(
  'in %s, each key event happens during its speech, at any speed of the voice',
  async (id) => {
    const script = await scriptOf(id);
    for (const msPerLetter of [20, 60, 150]) {
      const shots = spokenShots(script, msPerLetter);
      for (const [at, { line, words, moves, cue }] of shots.entries()) {
        const key = keyEventOf(script.parts[cue]?.events.filter(({ index }) => index > 0) ?? []);
        if (line === undefined || key === undefined || words.kind !== 'text') continue;
        expect({ moves, isSpoken: words.isSpoken }).toEqual({ moves: true, isSpoken: true });
        const change = shots.findLastIndex((shot) => shot.frame === key.index && shot.moves);
        expect(change).toBeGreaterThanOrEqual(at);
        expect(videoMs(shots.slice(at, change)), line.text).toBeLessThan(line.spokenMs ?? 0);
      }
    }
  },
);

test.each([
  ['log-truncation', 'truncates'],
  ['replication-in-one-minute', 'rejects'],
  ['acks-and-min-isr', 'NOT_ENOUGH_REPLICAS'],
])('in %s, the camera moves in smoothly at “%s”', async (id, word) => {
  const script = await scriptOf(id);
  const step = script.parts.find((part) => part.frame > 0 && textOf(part)?.includes(word));
  const frames = stillsOf(spokenShots(script), 30)
    .map(({ shown }) => shown)
    .filter(({ words }) => words.kind !== 'card');
  const widths = frames.map(({ camera }) => camera?.width ?? 1);
  expect(frames.some(({ cue, camera }) => cue === step?.cue && (camera?.width ?? 1) < 0.85)).toBe(
    true,
  );
  expect(
    Math.max(...widths.map((width, at) => Math.abs(width - (widths[at - 1] ?? 1)))),
  ).toBeLessThan(0.03);
});

test.each(['deposed-leader-is-fenced', 'log-truncation'])(
  'in %s, a close-up frames all of what happens, and no earlier rejection',
  async (id) => {
    const shots = spokenShots(await scriptOf(id));
    const cameraAt = cameraOf(shots);
    for (const [at, { detail, words, ms }] of shots.entries()) {
      const camera = cameraAt(videoMs(shots.slice(0, at)) + ms / 2);
      if (words.kind === 'text' && words.text.includes('steps down'))
        expect(camera).toBeUndefined();
      if (camera === undefined || !detail?.isNew) continue;
      for (const box of detail.boxes) {
        expect(
          Math.min(
            box.x - camera.x,
            box.y - camera.y,
            rightOf(camera) - rightOf(box),
            bottomOf(camera) - bottomOf(box),
          ),
        ).toBeGreaterThanOrEqual(0);
      }
    }
  },
);

test('without a comparison or a truncation, the camera stays', async () => {
  const stills = stillsOf(spokenShots(await scriptOf('how-a-record-is-committed')), 5);
  expect(stills.filter(({ shown }) => shown.camera)).toEqual([]);
});

test('a lesson’s title stands below the picture of its problem', async () => {
  const script = await scriptOf('leader-failover');
  expect(stillsOf(shotsOf(script, 1), 1)[0]?.shown.position).toBe(
    script.parts.findLast(({ label }) => label === 'unavailable')?.frame,
  );
});

const anyScenario = fc.noBias(fc.constantFrom(...scenarios.map(({ id }) => id)));

test.each([...LESSONS, ...(await fc.sample(anyScenario, { seed: SEED, numRuns: caseCount(2) }))])(
  'the video of %s shows only its author’s words, and no answer early',
  async (id) => {
    const { document, script } = await sharedVideo(id);
    const { steps, questions } = document.run ?? expect.unreachable();
    const shots = shotsOf(script, 1);
    const authored = [
      'Answer',
      ...steps.flatMap(({ text, name }) => [text, name]),
      ...questions.map(({ choices, right }) => choices[right]?.label),
    ].join('\n');
    for (const { words } of shots)
      if (words.kind === 'text') expect(authored).toContain(words.text);
    for (const { askedAt, answeredAt } of questions) {
      const counted = shots.findLastIndex(
        ({ words }) => words.kind === 'question' && words.question.askedAt === askedAt,
      );
      expect(shots[counted]).toMatchObject({ frame: askedAt, words: { left: 1 } });
      const stated = shots.findIndex(
        ({ words, cue }) => words.kind === 'text' && (script.parts[cue]?.frame ?? 0) >= answeredAt,
      );
      expect(stated).toBe(counted + 1);
      expect(shots[stated]?.line?.text).toMatch(/^Answer [A-Z]\./);
    }
    expect(shots.map(({ words }) => words.kind).join()).toMatch(/^card,((text|question),)+card$/);
  },
);

test.each(LESSONS)('in the video of %s, no caption comes before its event', async (id) => {
  const { document, script } = await sharedVideo(id);
  for (const shots of [shotsOf(script, 1), spokenShots(script)])
    for (const { text, frame, eventAt = frame } of document.run?.steps.slice(1) ?? []) {
      const first = shots.find(({ words }) => words.kind === 'text' && words.text === text);
      expect(first?.frame, text ?? '').toBeGreaterThanOrEqual(eventAt);
    }
});

test('a figure of the essay leads back to the essay', async () => {
  expect((await scriptOf('invent-copies-one')).path).toBe('learn/invent/');
});

test('a wait counts as motion only while its countdown is on the stage', async () => {
  const { parts } = await scriptOf('leader-failover');
  const { motion = [], frame } = parts.findLast(({ label }) => label === 'unavailable') ?? {};
  const step = motion.filter((move) => move.frame === frame);
  const slowdownOf = (wanted: string) => step.find(({ kind }) => kind === wanted)?.slowdownMax;
  expect(slowdownOf('wait')).toBe(0);
  expect(slowdownOf('countdown')).toBeGreaterThan(1);
});

test('preparing a video can be cancelled after it has begun', async () => {
  const { signal } = new AbortController();
  vi.spyOn(signal, 'throwIfAborted')
    .mockReturnValueOnce()
    .mockImplementation(() => {
      throw new Error('cancelled');
    });
  await expect(scriptOfDocument(await opened('leader-failover'), signal)).rejects.toThrow(
    'cancelled',
  );
});

test.each(['log-truncation', 'deposed-leader-is-fenced'])(
  'in %s, a comparison or a truncation that ends a step stays until its last word',
  async (id) => {
    const script = await scriptOf(id);
    const framesAhead = spokenShots(script).flatMap(({ words, frame, cue }) => {
      const part = script.parts[cue];
      return words.kind === 'text' && part?.motion.at(-1)?.detail ? frame - part.frame : [];
    });
    expect(Math.max(...framesAhead)).toBe(0);
  },
);

test('the video of a run tells each step from its event on, and hurries through the rest', async () => {
  const { simulator } = realSimulator();
  const session = new Session(simulator);
  const wait = (ms: number) => ({ type: 'advanceClock', ms });
  const commands = [wait(5_000), { type: 'crash', node: 1 }, wait(60_000)];
  await session.start({
    type: 'importRun',
    text: JSON.stringify({ config: newSandbox().config, commands }),
  });
  const run = session.run ?? expect.unreachable();
  const shots = shotsOf(await scriptOfDocument(await CuedDocument.open(simulator, run)), 1);
  const steps = run.steps.filter(({ automatic }) => automatic !== undefined);
  expect(steps.map(({ name }) => name)).toContain('Broker 2 is elected');
  for (const { text, eventAt } of steps)
    expect(shots.find((shot) => textOf(shot) === text)?.frame).toBe(eventAt);
  const rest = shots.filter(({ frame, moves }) => moves && frame > (steps.at(-1)?.frame ?? 0));
  expect(shots.at(-1)?.frame).toBe(run.frames - 1);
  expect(videoMs(rest)).toBeLessThan(20_000);
});

test.each(LESSONS)('in %s, a clip of one step or of the stage alone hardly waits', async (id) => {
  const { document, script } = await sharedVideo(id);
  const { session, run } = document;
  const { runId, steps, frames } = run ?? expect.unreachable();
  const { durations } = await session.request({ type: 'durations', runId, from: 0, to: frames });
  for (const [at, { label, frame }] of steps.slice(1).entries()) {
    const shots = shotsOfClip(script, { from: label, to: label }, { pace: 1 });
    const onPage = durations.slice((steps[at]?.frame ?? 0) + 1, frame + 1);
    expect(videoMs(shots.filter(({ moves }) => moves)), label).toBeLessThanOrEqual(sum(onPage) + 1);
    expect(shots.at(-1), label).toMatchObject({ frame, moves: false });
    const end = shots.slice(shots.findLastIndex(({ moves }) => moves) + 1);
    expect(videoMs(end), label).toBeLessThanOrEqual(1_500);
  }
  const stageAlone = shotsOfClip(script, { isStageAlone: true }, { pace: 1 });
  const pageMs = sum(durations);
  expect(videoMs(stageAlone.filter(({ moves }) => moves))).toBeLessThanOrEqual(pageMs + 1);
  expect(stageAlone.filter(({ words }) => words.kind !== 'text')).toEqual([]);
  expect(Math.max(...stillsOf(stageAlone, 10).map(({ count }) => count))).toBeLessThanOrEqual(16);
});
