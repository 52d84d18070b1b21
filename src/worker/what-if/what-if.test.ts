import { describe, expect, test } from 'vitest';
import { scenarios } from '../../content/catalogue';
import { openWaits } from '../../core/harms';
import { defined } from '../../core/testing/defined';
import { slice } from '../../core/vector';
import { faultsFor, targetsIn, type WhatIf } from '../../lessons/what-if';
import { finish } from '../../engine/finish';
import { eachPartition } from '../../engine/partitions/each-partition';
import type { TrackHandle } from '../../engine/track-handle';
import { whatIfId } from '../../lessons/what-if-id';
import { sampled } from '../../testing/sweep';
import { frameAt, headlineOf } from '../debrief/step';
import { NO_SCRIPT } from '../frames/subject/script';
import { replay } from '../runs/replay';
import { scenarioRun } from '../storage/run';
import { testClient } from '../testing/worlds';
import { wasApplied } from '../vary/faults';
import { answerOf } from './answer';
import { narrationOf } from './narration';
import { playOut } from './play-out';

async function ask(scenarioId: string, at: string | number, whatIf: WhatIf) {
  const client = testClient({ scenarios });
  const opened = await client.ask({ type: 'openScenario', scenarioId, at });
  if (opened.type !== 'opened') throw new Error('The scenario did not open.');
  const runId = whatIfId({ ...whatIf, runId: opened.run.runId, frame: opened.frame });
  const response = await client.ask({ type: 'openRun', runId, frame: null });
  return response.type === 'opened' ? response.run.whatIf?.outcome : JSON.stringify(response);
}

test.each([
  ['leader-and-followers', 0, 'shutdown', 1, /^Nothing was lost/],
  ['leader-and-followers', 0, 'crash', 3, /^Writes paused for 9/],
  ['leader-and-followers', 0, 'pause', 1, /^Writes paused for 30 s/],
  ['follower-leaves-the-isr', 0, 'slowDisk', 1, /^Writes were slow/],
  ['one-crash-many-partitions', 0, 'crash', 2, /^clicks-0: No write has succeeded for \d+ s\.$/],
  ['shrink-recover-fence', 'append', 'promotion', 2, /^“one” was acknowledged and then lost/],
  ['leader-and-followers', 0, 'recovery', 1, /cannot happen at this step/],
  ['leader-and-followers', 0, 'crash', 9, /cannot happen at this step/],
] as const)('%s at %s answers %s of broker %i', async (id, at, fault, target, outcome) => {
  expect(await ask(id, at, { fault, target })).toMatch(outcome);
});

test('an outage that the talk has caused does not hide the one that was asked about', async () => {
  const lesson = scenarios.find(({ id }) => id === 'one-crash-many-partitions');
  const at = lesson?.steps.find(({ beat }) => beat?.name === 'A key is not rerouted')?.beat?.label;
  const outcome = await ask('one-crash-many-partitions', at ?? '', { fault: 'crash', target: 3 });
  expect(outcome).toMatch(/^orders-\d: No write has succeeded for \d+ s\.$/);
});

async function lessonAt(id: string, label: string) {
  const lesson = defined(scenarios.find((each) => each.id === id));
  const step = lesson.steps.findIndex(({ beat }) => beat?.label === label) + 1;
  return (await replay(scenarioRun(lesson))).upTo(step);
}

test.each(sampled([4, 3, 1], 3))(
  'the recovery of broker %i names every partition that it saves',
  async (node) => {
    const origin = await lessonAt('one-crash-many-partitions', 'offline');
    origin.perform({ type: 'pause', node });
    const copy = () => origin.upTo(origin.commands.length);
    const played = finish(playOut(copy(), [{ type: 'resume', node }]));
    const without = finish(playOut(copy(), []));
    const saved = origin.partitionNames.filter(
      (_, at) => stalledIn(without.track)[at] && !stalledIn(played.track)[at],
    );
    const { outcome, causes } = answerOf(played, without);
    expect(saved).not.toEqual([]);
    for (const name of saved) expect([outcome, ...causes].join()).toContain(name);
  },
);

test('a running broker with an offline log directory is not stopped to recover', async () => {
  const { view } = (await lessonAt('disk-failure', 'offline')).end;
  expect(view.brokers[1]?.logDirs?.some(({ isOffline }) => isOffline)).toBe(true);
  expect(faultsFor(2, view, true).recovery).toEqual([]);
});

function lossesIn(track: TrackHandle): number {
  return eachPartition(track)
    .flatMap(({ end }) => slice(end.history.harms.ended))
    .filter(({ kind }) => kind === 'lost').length;
}

function stalledIn(track: TrackHandle): readonly boolean[] {
  return eachPartition(track).map(({ end }) => openWaits(end.history.harms, end.view).length > 0);
}

describe('at every step of the course', () => {
  const steps = scenarios
    .filter(({ conclusion }) => conclusion !== undefined)
    .flatMap((lesson) =>
      lesson.steps.flatMap(({ beat }, at) =>
        beat ? [{ lesson, id: lesson.id, step: at + 1 }] : [],
      ),
    )
    .map((each, index) => ({ ...each, index }));

  test.each(sampled(steps, 40))(
    'the answers agree with the run: $id, step $step',
    async ({ lesson, step, index }) => {
      const origin = (await replay(scenarioRun(lesson))).upTo(step);
      const { view } = origin.end;
      const faults = targetsIn(view)
        .flatMap((target) =>
          Object.values(faultsFor(target, view, origin.partitionNames.length > 0)),
        )
        .filter(({ length }) => length > 0);
      const without = finish(playOut(origin.upTo(step), []));
      for (const fault of faults.filter((_, at) => (at + index) % 7 === 0)) {
        const played = finish(playOut(origin.upTo(step), fault));
        const { track } = played;
        const answer = () => answerOf(played, without);
        const { beats } = narrationOf({
          ...played,
          answer,
          question: () => '',
          staging: NO_SCRIPT.stagingAt(0),
        }).info();
        const captions = beats.map(({ text }) => text).join('\n');
        const context = `${JSON.stringify(fault)}\n${captions}`;
        const { outcome, causes } = answer();
        const frames = beats.map(({ frame }) => frame);
        expect(frames, context).toEqual([...new Set(frames)].sort((one, other) => one - other));
        expect(
          track.commands.filter((_, at) => at >= step && !wasApplied(track, at)),
          context,
        ).toEqual([]);
        expect(causes.join(), context).toContain(headlineOf(track, track.frame(played.before + 1)));
        if (causes.join().includes('had already waited'))
          expect(
            eachPartition(origin).flatMap(({ end }) =>
              openWaits(end.history.harms, { ...end.view, nowMs: end.view.nowMs + 200 }),
            ),
            context,
          ).not.toEqual([]);
        if (outcome.includes('fare the same'))
          expect(stalledIn(track), context).toEqual(stalledIn(without.track));
        const [, seconds] = /^No write has succeeded for ([\d.]+) s/.exec(outcome) ?? [];
        if (seconds !== undefined) {
          const since = frameAt(track, track.end.view.nowMs - (Number(seconds) - 1) * 1_000);
          expect(track.end.view.clients?.scoreboard.acknowledged, context).toBe(
            track.frame(since).after.view.clients?.scoreboard.acknowledged ?? 0,
          );
        }
        expect(outcome.includes('and then lost'), context).toBe(lossesIn(track) > lossesIn(origin));

        const { leader } = track.end.view.partition;
        if (
          origin.partitionNames.length === 0 &&
          leader !== null &&
          leader !== view.partition.leader
        )
          expect(captions, context).toMatch(
            new RegExp(`roker ${leader}[^.]*(becomes|elected|is the new)`),
          );
        if (/No.* lost/.test(outcome)) {
          track.perform({ type: 'advanceClock', ms: 60_000 });
          expect(lossesIn(track), context).toBe(lossesIn(origin));
        }
      }
    },
  );
});
