import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { ofKind } from '#worker/testing/of-kind';
import { scenarios } from '#content/catalogue';
import { openWaits } from '#sim/core/harms';
import { defined } from '#sim/core/testing/defined';
import { slice } from '#sim/core/vector';
import {
  faultsFor,
  offeredFaults,
  targetsIn,
  WHAT_IF_FAULTS,
  type WhatIf,
} from '#documents/lessons/what-if';
import { finish } from '#sim/engine/finish';
import { eachPartition } from '#sim/engine/partitions/each-partition';
import type { TrackHandle } from '#sim/engine/track-handle';
import { readWhatIfId, whatIfId } from '#documents/lessons/what-if-id';
import { compareRuns } from '../compare/compare-runs';
import { testClient } from '#worker/testing/worlds';
import { caseCount } from '#testing/random-cases';
import { replayed } from '#content/testing/replayed';
import { wasApplied } from '../vary/faults';
import { playOut } from './play-out';

async function ask(scenarioId: string, at: string | number, whatIf: WhatIf) {
  const client = testClient({ scenarios });
  const opened = await client.ask({ type: 'openScenario', scenarioId, at });
  if (opened.type !== 'opened') throw new Error('The scenario did not open.');
  const runId = whatIfId({ ...whatIf, runId: opened.run.runId, frame: opened.frame });
  const response = await client.ask({ type: 'openRun', runId, frame: null });
  return response.type === 'opened' ? response.run.steps.at(-1)?.text : JSON.stringify(response);
}

async function lessonOpenAt(scenarioId: string, at: string | number) {
  const client = testClient({ scenarios });
  const opened = await client.ask({ type: 'openScenario', scenarioId, at });
  if (opened.type !== 'opened') throw new Error('The scenario did not open.');
  /** Each further question is asked at the end of the answer before it. */
  async function open(...chain: readonly WhatIf[]) {
    let { run, frame } = first;
    for (const whatIf of chain) {
      const runId = whatIfId({ ...whatIf, runId: run.runId, frame });
      const response = await client.ask({ type: 'openRun', runId, frame: null });
      if (response.type !== 'opened') throw new Error(`${runId}: ${JSON.stringify(response)}`);
      [run, frame] = [response.run, response.run.frames - 1];
    }
    return { ...run, ...ofKind('whatIf', run).whatIf };
  }
  const first = opened;
  return { open, settings: defined(opened.run.otherSettings).map(({ label }) => label) };
}

test.each([
  [
    'deposed-leader-is-fenced',
    'steps down',
    'acks=1',
    /^1 record was lost with acks=1, against 0 with acks=all. The price is that writes paused/,
  ],
  [
    'follower-leaves-the-isr',
    'metrics',
    'acks=1',
    /^Writes paused for 10 s with acks=all, but not with acks=1. .*a failover can lose/,
  ],
  [
    'acks-and-min-isr',
    'rejected',
    'min.insync.replicas=1',
    /^1 record ended with an error with min.insync.replicas=2, against 0 with min.insync.replicas=1/,
  ],
  [
    'log-truncation',
    'lost',
    'acks=all',
    /^2 records were lost with acks=1 in part of the run, against 0 with acks=all/,
  ],
  [
    'unclean-leader-election',
    'offline',
    'unclean.leader.election.enable=true',
    /^1 record was lost with unclean.leader.election.enable=true, against 0/,
  ],
  [
    'leader-failover',
    'elected',
    'unclean.leader.election.enable=true',
    /^No new write was lost.*about the same/,
  ],
  [
    'shrink-recover-fence',
    'append',
    'acks=all',
    /^1 write was left waiting with acks=all, against 0 with acks=1/,
  ],
  ['leader-failover', 'elected', 'acks=all', /cannot happen/],
  ['leader-failover', 'elected', 'linger.ms=5', /cannot happen/],
])('%s at %s answers %s', async (id, at, setting, outcome) => {
  expect(await ask(id, at, { setting })).toMatch(outcome);
});

test('before a prediction, a setting is compared up to the current step if the runs differ by then', async () => {
  const { open } = await lessonOpenAt('follower-leaves-the-isr', 'waiting');
  const { steps, notes } = await open({ setting: 'acks=1' });
  expect(steps.at(-1)?.text).toMatch(/^1 write was left waiting with acks=all, against 0/);
  expect(notes.join()).not.toContain('10 s');
});

test('if the runs differ only after a prediction, only the notes tell what the lesson itself does', async () => {
  const { open } = await lessonOpenAt('follower-leaves-the-isr', 'waiting');
  const { steps, outcome, causes, notes } = await open({ setting: 'min.insync.replicas=3' });
  expect(steps.at(-1)?.text).toMatch(/^No write has succeeded/);
  expect([...steps.map(({ text }) => text), outcome, ...causes].join()).not.toContain('replicas=2');
  expect(notes[0]).toMatch(/with min.insync.replicas=3, against 0 with min.insync.replicas=2/);
});

test.each([
  [
    'log-truncation',
    'isolated',
    { fault: 'failedDisk', target: 2 },
    /Broker 3 is elected leader in epoch 2/,
  ],
  [
    'fence-a-stale-leader',
    'tail',
    { fault: 'promotion', target: 3 },
    /lost\. Broker 3 is the new leader/,
  ],
] as const)(
  'a what-if in %s tells the election of its last leader',
  async (id, at, asked, sentence) => {
    const { open } = await lessonOpenAt(id, at);
    const { steps } = await open(asked);
    expect(steps.map(({ text }) => text).join('\n')).toMatch(sentence);
  },
);

test('the notes leave out a loss that came before the question, in the same ms', async () => {
  const { open } = await lessonOpenAt('fence-a-stale-leader', 'early');
  const { notes } = await open({ fault: 'shutdown', target: 'cluster' });
  expect(notes.join(' ')).toContain('No new write was lost');
  expect(notes.join(' ')).not.toContain('and then lost');
});

test('a wait that began before the fault is not blamed on the fault alone', async () => {
  const outcome = await ask('follower-leaves-the-isr', 'lagging', { fault: 'crash', target: 1 });
  expect(outcome).toMatch(
    /^Writes paused for 15 s in all with this fault, against 10 s without it\./,
  );
});

test('a setting that loses a record shows its acknowledgement, its loss and its truncation', async () => {
  const { open } = await lessonOpenAt('deposed-leader-is-fenced', 'steps down');
  const { steps, outcome } = await open({ setting: 'acks=1' });
  expect(steps.map(({ name }) => name).join()).toMatch(
    /Network fault.*acknowledged.*elected.*lost.*truncated/,
  );
  expect(outcome).toBe('1 record was lost with acks=1, against 0 with acks=all.');
});

test('a harmless fault is told apart from an earlier error', async () => {
  const lesson = defined(scenarios.find(({ id }) => id === 'deposed-leader-is-fenced'));
  const { label } = defined(lesson.steps.findLast(({ beat }) => beat)?.beat);
  const { open } = await lessonOpenAt(lesson.id, label);
  const { steps } = await open({ fault: 'crash', target: 'controller' });
  expect(steps.at(-1)?.text).toMatch(/^No new write was lost/);
});

test('a setting that changes no harm is replayed through the faults that were seen, and states its risk', async () => {
  const { open } = await lessonOpenAt('leader-failover', 'elected');
  const { steps, causes } = await open({ setting: 'acks=1' });
  expect(steps.at(-1)?.text).toContain('about the same with acks=1 and with acks=all');
  expect(causes).toEqual(['With acks=1, a failover can lose acknowledged records.']);
  expect(steps.map(({ name }) => name)).toContain('Broker 1 crashes');
});

test('a setting holds for a fault, and the label names every change', async () => {
  const { open } = await lessonOpenAt('leader-failover', 0);
  const first = { setting: 'acks=1', fault: 'isolation', target: 1 } as const;
  expect((await open(first)).steps.at(-1)?.text).toMatch(
    /^\d+ records were lost with acks=1, against 0 with acks=all. The price is that writes paused/,
  );
  const { question } = await open(first, { fault: 'recovery', target: 1 }, { setting: 'acks=0' });
  expect(question).toBe(
    'What if broker 1 is isolated from the cluster, and then broker 1’s network is restored, with acks=0?',
  );
});

test('a released id, also of a what-if about another, reads as it did', () => {
  const asked = { fault: 'crash', target: 2, frame: 40, runId: 'what-if:pause:1:3:run' } as const;
  expect(whatIfId(asked)).toBe('what-if:crash:2:40:what-if:pause:1:3:run');
  expect(readWhatIfId(whatIfId(asked))).toEqual(asked);
});

test.each(['crash', 'pause', 'isolation'] as const)(
  'the outcome of the quorum’s %s tells of standby controllers',
  async (fault) => {
    expect(
      await ask('follower-leaves-the-isr', 'lagging', { fault, target: 'controller' }),
    ).toMatch(/^Writes paused for at least.*A standby would replace/);
  },
);

test('a wait that lasts is explained by the state at the end', async () => {
  const { open } = await lessonOpenAt('follower-leaves-the-isr', 'lagging');
  const { causes } = await open({ fault: 'crash', target: 2 });
  expect(causes.join()).toContain('The ISR {1} is smaller than min.insync.replicas=2');
});

test('a write whose outcome is unknown is not called failed', async () => {
  const { open } = await lessonOpenAt('deposed-leader-is-fenced', 'partition');
  const notes = (await open({ fault: 'crash', target: 1 })).notes.join();
  expect(notes).toContain('The producer never learned whether');
  expect(notes).not.toMatch(/failed/i);
});

test('neither a fault that is in effect nor the recovery of a healthy broker is offered', async () => {
  const { view } = (await lessonAt('follower-leaves-the-isr', 'lagging')).end;
  expect(offeredFaults(2, view, false)).toContain('leaderLink');
  expect(offeredFaults(3, view, false)).not.toContain('leaderLink');
  expect(offeredFaults(2, view, false)).not.toContain('recovery');
});

/** Any number, which chooses among the items of a list that depends on an earlier choice. */
const anyDie = fc.noBias(fc.nat(9_999));
const chosen = <Item>(items: readonly Item[], die: number): Item =>
  defined(items[die % items.length]);

test('in any scenario, every slide has whole sentences of at most 25 words in all', async () => {
  const anyId = fc.noBias(fc.constantFrom(...scenarios.map(({ id }) => id)));
  const property = fc.property(anyId, anyDie, async (id, die) => {
    const lesson = defined(scenarios.find((each) => each.id === id));
    const pick = <Item>(items: readonly Item[]): Item => chosen(items, die);
    const { label } = pick(lesson.steps.flatMap(({ beat }) => beat ?? []));
    const { end, partitionNames } = await lessonAt(id, label);
    const { open, settings } = await lessonOpenAt(id, label);
    const faults = targetsIn(end.view).flatMap((target) =>
      offeredFaults(target, end.view, partitionNames.length > 0).map((fault) => ({
        fault,
        target,
      })),
    );
    const questions: readonly WhatIf[] = [
      ...settings.map((setting) => ({ setting })),
      ...(faults.length > 0 ? [pick(faults)] : []),
      ...(settings.length > 0 ? [{ ...pick(faults), setting: pick(settings) }] : []),
    ];
    for (const asked of questions) {
      const { steps, outcome, causes, question } = await open(asked);
      const frames = steps.map(({ frame }) => frame);
      expect(frames, question).toEqual([...new Set(frames)].sort((one, other) => one - other));
      expect(outcome.split(' ').length, [question, outcome, ...causes].join(' ')).toBeGreaterThan(
        2,
      );
      expect(causes, question).not.toEqual([]);
      for (const slide of [
        ...steps.map(({ text }) => text ?? ''),
        [outcome, ...causes].join(' '),
      ]) {
        expect(slide.split(/\s+/).length, slide).toBeLessThanOrEqual(25);
        expect(slide, question).toMatch(/[.?]$/);
      }
    }
  });
  await fc.assert(property, { numRuns: caseCount(5), endOnFailure: true });
});

test.each([
  ['leader-and-followers', 0, 'shutdown', 1, /^No new write was lost/],
  ['leader-and-followers', 0, 'crash', 3, /^Writes paused for 9/],
  ['leader-and-followers', 0, 'pause', 1, /^Writes paused for 30 s/],
  ['follower-leaves-the-isr', 0, 'slowDisk', 1, /^Writes paused for at least \d+ s in all with/],
  [
    'one-crash-many-partitions',
    0,
    'crash',
    2,
    /^In clicks-0, writes paused for at least \d+ s with this fault, but not without it/,
  ],
  [
    'shrink-recover-fence',
    'append',
    'promotion',
    2,
    /^1 record was lost with this change, against 0/,
  ],
  ['leader-and-followers', 0, 'recovery', 1, /cannot happen at this step/],
  ['leader-and-followers', 0, 'crash', 9, /cannot happen at this step/],
] as const)('%s at %s answers %s of broker %i', async (id, at, fault, target, outcome) => {
  expect(await ask(id, at, { fault, target })).toMatch(outcome);
});

test('an outage that the talk has caused does not hide the one that was asked about', async () => {
  const lesson = scenarios.find(({ id }) => id === 'one-crash-many-partitions');
  const at = lesson?.steps.find(({ beat }) => beat?.name === 'A key is not rerouted')?.beat?.label;
  const outcome = await ask('one-crash-many-partitions', at ?? '', { fault: 'crash', target: 3 });
  expect(outcome).toMatch(/^In orders-\d, writes paused for at least \d+ s.* with this fault/);
});

async function lessonAt(id: string, label: string) {
  const lesson = defined(scenarios.find((each) => each.id === id));
  const commandNumber = lesson.steps.findIndex(({ beat }) => beat?.label === label) + 1;
  return (await replayed(lesson.id)).upTo(commandNumber);
}

test.each([4, 3, 1])(
  'the recovery of broker %i is credited with every partition that it saves',
  async (node) => {
    const origin = await lessonAt('one-crash-many-partitions', 'offline');
    origin.perform({ type: 'pause', node });
    const copy = () => origin.upTo(origin.commands.length);
    const played = finish(playOut(copy(), [{ type: 'resume', node }]));
    const without = finish(playOut(copy(), []));
    const saved = origin.partitionNames.filter(
      (_, at) => stalledIn(without.track)[at] && !stalledIn(played.track)[at],
    );
    const { harms, price } = compareRuns([without.track, played.track]);
    const credited = [...harms, ...price]
      .filter(({ kind, worse }) => kind === 'paused' && worse === 0)
      .map(({ partition }) => origin.partitionNames[partition ?? -1]);
    expect(saved).not.toEqual([]);
    expect(credited).toEqual(expect.arrayContaining(saved));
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
    .flatMap((harm) => (harm.kind === 'lost' ? harm.values : [])).length;
}

function stalledIn(track: TrackHandle): readonly boolean[] {
  return eachPartition(track).map(({ end }) => openWaits(end.history.harms, end.view).length > 0);
}

describe('at any step of the course', () => {
  const steps = scenarios
    .filter(({ conclusion }) => conclusion !== undefined)
    .flatMap((lesson) =>
      lesson.steps.flatMap(({ beat }, at) =>
        beat ? [{ id: lesson.id, commandNumber: at + 1 }] : [],
      ),
    );

  test('the answers agree with the run', async () => {
    const anyStep = fc.noBias(fc.constantFrom(...steps));
    const property = fc.property(
      anyStep,
      fc.tuple(anyDie, anyDie, anyDie),
      async ({ id, commandNumber }, dice) => {
        const origin = (await replayed(id)).upTo(commandNumber);
        const { view } = origin.end;
        const faults = targetsIn(view).flatMap((target) => {
          const offers = faultsFor(target, view, origin.partitionNames.length > 0);
          return WHAT_IF_FAULTS.flatMap((fault) => {
            const commands = offers[fault] ?? [];
            return commands.length > 0 ? { asked: { fault, target }, commands } : [];
          });
        });
        const without = finish(playOut(origin.upTo(commandNumber), []));
        const { open } = await lessonOpenAt(id, origin.frameCount - 1);
        for (const { asked, commands: fault } of new Set(dice.map((die) => chosen(faults, die)))) {
          const played = finish(playOut(origin.upTo(commandNumber), fault));
          const { track } = played;
          const { steps, notes } = await open(asked);
          const captions = steps.map(({ text }) => text).join('\n');
          const context = `${JSON.stringify(fault)}\n${captions}`;
          const outcome = steps.at(-1)?.text ?? '';
          const frames = steps.map(({ frame }) => frame);
          expect(frames, context).toEqual([...new Set(frames)].sort((one, other) => one - other));
          // One may ask for the promotion of a broker outside the ISR, and the answer is its rejection.
          const rejected = fault.filter(
            (command) => command.type === 'promote' && !view.partition.isr.includes(command.broker),
          );
          expect(
            track.commands.filter((_, at) => at >= commandNumber && !wasApplied(track, at)),
            context,
          ).toEqual(rejected);
          expect(captions.includes('cannot become leader'), context).toBe(rejected.length > 0);
          expect(frames, context).toContain(played.faultEnd);
          if (notes.some((note) => note.includes('about the same')))
            expect(stalledIn(track), context).toEqual(stalledIn(without.track));
          const losses = [lossesIn(track), lossesIn(without.track)];
          const [, more, less] = /^(\d+) records? w\w+ lost .*?, against (\d+)/.exec(outcome) ?? [];
          if (losses[0] === losses[1]) expect(more, context).toBeUndefined();
          else expect([more, less], context).toEqual(losses.toSorted((a, b) => b - a).map(String));
          expect(notes.join().includes('and then lost'), context).toBe(
            lossesIn(track) > lossesIn(origin),
          );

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
    await fc.assert(property, { numRuns: caseCount(4), endOnFailure: true });
  });
});
