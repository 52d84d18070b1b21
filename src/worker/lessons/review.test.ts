import { describe, expect, test } from 'vitest';
import type { TrackHandle } from '#sim/engine/track-handle';
import { defined } from '#sim/core/testing/defined';
import { scenarios } from '#content/catalogue';
import { splitAt } from '#documents/lessons/edit';
import { probeCommand, sameValue } from '#documents/lessons/probe';
import { proposeAnswers } from '#documents/lessons/propose-choices';
import type { Probe, Scenario } from '#documents/lessons/scenario';
import template from '#content/testing/template.md';
import { kafkaDefinition } from '#sim/models/kafka/definition';
import { replayLesson } from './replay-lesson';
import { framesOfCommand } from '#analysis/scenarios/questions';
import { replayed } from '#content/testing/replayed';
import { awaitedAt, problemsIn } from '../testing/lesson-review';
import { cutAt } from './review';

const review = async (lesson: Scenario) => problemsIn(lesson, await replayLesson(lesson));

function answersAt(track: TrackHandle, commandNumber: number, about: Probe) {
  const after = (number: number) =>
    probeCommand(about, framesOfCommand(track, number), () => undefined);
  const { brokers } = track.config;
  return proposeAnswers(about, {
    before: after(commandNumber - 1),
    after: after(commandNumber),
    brokers,
  });
}

const failover: Scenario = {
  ...template,
  modelId: 'kafka',
  config: kafkaDefinition.defaultConfig,
  opensAt: 'start',
  checks: [],
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 2_000 } },
    { command: { type: 'crash', node: 1 } },
    { command: { type: 'runUntil', until: { kind: 'leaderChange' }, limitMs: 60_000 } },
    { command: { type: 'advanceClock', ms: 1_000 } },
    { command: { type: 'start', node: 1 } },
    { command: { type: 'runUntil', until: { kind: 'settled' }, limitMs: 60_000 } },
  ],
};

/** What happens and when, without the events that only say where the clock stopped. */
function story(track: TrackHandle) {
  return track
    .frames({ from: 0, to: track.frameCount })
    .filter(({ event }) => event.type !== 'ClockAdvanced' && event.type !== 'RunEnded')
    .map(({ event, after }) => [event.type, after.view.nowMs]);
}

const live = (ms: number) => ({ command: { type: 'advanceClock', ms, live: true } }) as const;

test.each<Scenario>([
  { ...template, checks: [], opensAt: 'start', steps: [live(4_200)] },
  { ...failover, steps: [...failover.steps.slice(0, 1), live(700)] },
])(
  'a step can be marked inside live play of $modelId without changing what happens',
  async (lesson) => {
    const track = await replayLesson(lesson);
    const cuts = Array.from({ length: track.frameCount }, (_, frame) => cutAt(track, frame));
    const inside = cuts.filter((cut) => cut.inside !== null);
    expect(inside.length).toBeGreaterThan(3);
    for (const cut of inside) {
      expect(story(await replayLesson(splitAt(lesson, cut)))).toEqual(story(track));
    }
  },
);

test('a step can be marked at any frame without changing what happens', async () => {
  const track = await replayLesson(failover);
  const expected = story(track);
  let splits = 0;
  for (let frame = 0; frame < track.frameCount; frame += 1) {
    const cut = cutAt(track, frame);
    const split = await replayLesson(splitAt(failover, cut));
    splits += cut.inside === null ? 0 : 1;
    expect(story(split), `frame ${frame}`).toEqual(expected);
    expect(split.end.view.nowMs).toBe(track.end.view.nowMs);
    expect(split.lastFrameOf(cut.commandNumber)).toBeGreaterThanOrEqual(frame);
    expect(split.rows.nowMs[split.lastFrameOf(cut.commandNumber)]).toBe(track.rows.nowMs[frame]);
  }
  expect(splits).toBeGreaterThan(10);
});

test('the model supplies the right answer first, then the old value and another', async () => {
  const track = await replayLesson(failover);
  expect(answersAt(track, 4, { of: 'leader' })).toEqual([2, 1, 3]);
  for (const of of ['isr', 'elr', 'highWatermark', 'produceResponse', 'readValues'] as const) {
    const answers = answersAt(track, 2, { of });
    expect(answers.length, of).toBeGreaterThan(1);
    for (const one of answers)
      expect(answers.filter((other) => sameValue(one, other))).toHaveLength(1);
  }
});

describe('problems', () => {
  test('no built-in scenario has any', async () => {
    for (const scenario of scenarios)
      expect(problemsIn(scenario, await replayed(scenario.id)), scenario.id).toEqual([]);
  });

  test('a question without a right choice and a failing check are reported where they are', async () => {
    const command = { type: 'produce', acks: '1', values: ['a', 'b'] } as const;
    const steps = template.steps.map((each, at) => (at === 0 ? { ...each, command } : each));
    const problems = await review({ ...template, steps });
    expect(problems.map(({ field }) => field)).toEqual(['steps[1].question', 'checks[0]']);
    expect(problems[0]?.sentence).toContain('The model’s answer is 2.');
  });
});

describe('a question about a response', () => {
  async function asked(lesson: Scenario, commandNumber: number) {
    const track = await replayLesson(lesson);
    const { values, about } = defined(awaitedAt(track, commandNumber));
    return { values, answers: answersAt(track, commandNumber, about) };
  }
  const producing = (...commands: Scenario['steps'][number]['command'][]): Scenario => ({
    ...failover,
    config: {
      ...kafkaDefinition.defaultConfig,
      clients: {
        producers: [{ client: 'p', config: { acks: '1' }, intervalMs: 2_000 }],
        consumers: [],
      },
    },
    steps: commands.map((command) => ({ command })),
  });

  test('names the produce request that is waiting, and is not offered once it has its response', async () => {
    expect((await asked(failover, 1)).answers[0]).toBe('none');
    const { values, answers } = await asked(failover, 2);
    expect([values, answers[0]]).toEqual([['a'], 'acknowledged']);
    expect(awaitedAt(await replayLesson(failover), 4)).toBeNull();
  });

  test('knows the outcome of a producer’s record that has left the view', async () => {
    expect(await asked(producing({ type: 'advanceClock', ms: 69_000 }), 1)).toEqual({
      values: ['a'],
      answers: ['acknowledged', 'pending', 'TimeoutException'],
    });
  });

  test('knows that a producer’s record is still pending behind many newer ones', async () => {
    const crashes = [1, 2, 3].map((node) => ({ type: 'crash', node }) as const);
    const lesson = producing({ type: 'advanceClock', ms: 3_000 }, ...crashes, {
      type: 'advanceClock',
      ms: 40_000,
    });
    expect((await asked(lesson, 5)).answers[0]).toBe('pending');
  });
});
