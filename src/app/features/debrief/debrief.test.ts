import { describe, expect, test } from 'vitest';
import type { Command } from '../../../core/command';
import { EXPERIMENTS, type Experiment } from '../../../core/experiment';
import type { ScoreCount } from '../../../core/scoreboard';
import { defined } from '../../../core/testing/defined';
import { debriefOfCount, debriefOfExperiment } from '../../../engine/debrief';
import { CAUSES_MAX, type Debrief } from '../../../engine/debrief/types';
import { experimentCommands } from '../../../engine/experiments';
import type { TrackHandle } from '../../../engine/track-handle';
import { openTrack } from '../../../models/load';
import { sampled } from '../../../testing/sweep';
import { remedyOf } from '../../../worker/compare/remedy';
import type { Run } from '../../../worker/storage/run';
import { newSandbox } from '../sandbox/new-sandbox';
import { causeText, outcomeText } from './debrief-text';

const wait = (ms: number): Command => ({ type: 'advanceClock', ms });
const crash = (node: number): Command => ({ type: 'crash', node });
const producer = (config: Record<string, string | number | boolean>): Command => ({
  type: 'configureProducer',
  client: 'producer',
  config,
});

async function sandbox(modelId: string, ...commands: readonly Command[]): Promise<TrackHandle> {
  const track = await openTrack(modelId, newSandbox(modelId).config);
  for (const command of commands) track.perform(command);
  return track;
}

/** A debrief as the page words it, with the event that each cause leads to. */
async function read(track: TrackHandle, debrief: Debrief) {
  const { outcome, causes, frame } = debrief;
  const run = { modelId: track.modelId, config: track.config, title: '' } as Run;
  const from = causes[0]?.frame ?? frame;
  const remedy =
    outcome.count === null ? null : await remedyOf({ run, track }, { count: outcome.count, from });
  return {
    outcome: outcomeText(debrief),
    causes: causes.map(causeText),
    events: causes.map((cause) => track.rows.kinds[cause.frame]),
    remedy: remedy?.label ?? null,
    costsWrites: remedy?.isLessAvailable,
    place: debrief.place,
  };
}

function afterExperiment(track: TrackHandle, experiment: Experiment) {
  const from = track.frameCount - 1;
  for (const command of defined(experimentCommands(track, track.commands.length, experiment)))
    track.perform(command);
  return read(track, debriefOfExperiment(track, from, track.frameCount - 1));
}

const kafka = async (experiment: Experiment, acks: string) =>
  afterExperiment(await sandbox('kafka', producer({ acks }), wait(5_000)), experiment);

async function byHand(count: ScoreCount, ...commands: readonly Command[]) {
  const track = await sandbox('kafka', wait(5_000), ...commands);
  return read(track, defined(debriefOfCount(track, count, track.frameCount - 1)));
}

describe('an experiment', () => {
  test('that loses a record names the causes, their moments and the setting that avoids it', async () => {
    expect(await kafka('worstMomentCrash', '1')).toEqual({
      outcome: '“d” was acknowledged and then lost.',
      causes: [
        'Broker 1 acknowledged it at once, because acks=1.',
        'Broker 1 crashed before any follower had fetched it.',
        'Broker 2 became the leader without it.',
        'Broker 1 later truncated it, to match the new leader.',
      ],
      events: ['RecordsAppended', 'NodeChanged', 'PartitionChanged', 'LogTruncated'],
      remedy: 'acks=all',
      costsWrites: false,
      place: { broker: 1, offset: 3 },
    });
  });

  test.each(sampled(EXPERIMENTS, 4))(
    '%s with acks=0 calls no record acknowledged',
    async (experiment) => {
      const { outcome, causes } = await kafka(experiment, '0');
      expect([outcome, ...causes].join(' ')).not.toContain('acknowledged');
    },
  );

  test('with acks=0 names the rejection that the producer never saw, of the loss on the stage @full', async () => {
    const { outcome, causes, events } = await kafka('rollingRestart', '0');
    expect([outcome, causes.at(-1), events.at(-1)]).toEqual([
      '“k” was counted as written and then lost. In all, 2 records were lost.',
      'Broker 2 was not the leader and rejected it, but with acks=0 the producer gets no error.',
      'ProduceRejected',
    ]);
  });

  test.each(sampled(EXPERIMENTS, 4, 1))(
    '%s with acks=0 loses nothing after its end',
    async (experiment) => {
      const track = await sandbox('kafka', producer({ acks: '0' }), wait(5_000));
      const lost = () => track.end.view.clients?.scoreboard.lost;
      await afterExperiment(track, experiment);
      const atEnd = lost();
      track.perform(wait(10_000));
      expect(lost()).toBe(atEnd);
    },
  );

  test('that loses nothing says why, and offers no setting that would lose records @full', async () => {
    const { outcome, causes, remedy } = await kafka('isolatedLeader', 'all');
    expect(outcome).toMatch(/^Writes paused for \d+ s\. No record was lost in that time\.$/);
    expect(causes.at(-1)).toMatch(/^With acks=all, “d” had not been acknowledged/);
    // acks=1 would avoid this pause.
    expect(remedy).toBeNull();
  });

  test('with a slow follower names it, and the setting that avoids the pauses @full', async () => {
    const { causes, remedy } = await kafka('slowFollower', 'all');
    expect(causes).toContain(
      'Broker 3 was still in the ISR, so each acks=all write waited for it.',
    );
    expect(remedy).toBe('acks=1');
  });

  test.each(
    sampled(EXPERIMENTS, 2).flatMap((name, index) =>
      sampled(['all', '1', '0'], 3, index).map((acks) => [name, acks] as const),
    ),
  )('%s with acks=%s has a chain of two to four different causes', async (experiment, acks) => {
    const { causes } = await kafka(experiment, acks);
    expect(new Set(causes).size).toBe(causes.length);
    expect(causes.length).toBeGreaterThan(1);
    expect(causes.length).toBeLessThanOrEqual(CAUSES_MAX);
  });

  test('offers no setting against a failover’s pause, even if earlier faults made the runs diverge @full', async () => {
    const track = await sandbox('kafka', wait(3_000), crash(1), wait(9_700));
    for (const experiment of ['isolatedLeader', 'slowFollower', 'lostDisk'] as const) {
      const { remedy } = await afterExperiment(track, experiment);
      expect(remedy).toBe(experiment === 'slowFollower' ? 'acks=1' : null);
    }
  });

  test('below min.insync.replicas names the rejoin that ends the pause @full', async () => {
    const strict: Command = { type: 'alterConfig', name: 'min.insync.replicas', value: 3 };
    const track = await sandbox('kafka', strict, wait(5_000));
    const { causes } = await afterExperiment(track, 'worstMomentCrash');
    expect(causes.at(-1)).toBe('Broker 1 caught up and rejoined the ISR.');
  });

  test('runs under a setting that was changed while a write was in flight', async () => {
    const track = await sandbox('kafka', wait(511), producer({ acks: '1' }));
    expect(track.end.view.clients?.producers[0]?.pending).toBe(1);
    expect((await afterExperiment(track, 'isolatedLeader')).outcome).toContain('and then lost');
  });

  test('that starts during a pause is not called harmless @full', async () => {
    const track = await sandbox('kafka', wait(5_000), crash(3), crash(2), wait(20_000));
    expect((await afterExperiment(track, 'isolatedLeader')).outcome).toMatch(
      /^Writes have been waiting/,
    );
  });

  test('in MiniKafka loses a record by promotion, and waits for a follower outside the ISR', async () => {
    const live = () => sandbox('minikafka', { type: 'advanceClock', ms: 4_700, live: true });
    expect(await afterExperiment(await live(), 'worstMomentCrash')).toMatchObject({
      outcome: '“x” was acknowledged and then lost.',
      remedy: 'acks=all',
    });
    expect((await afterExperiment(await live(), 'slowFollower')).causes).toContain(
      'The write still waited for broker 3, which had been in the ISR at the append.',
    );
    expect(experimentCommands(await live(), 1, 'rollingRestart')).toBeNull();
  });
});

describe('after faults made by hand', () => {
  test('an unclean election', async () => {
    const unclean: Command = {
      type: 'alterConfig',
      name: 'unclean.leader.election.enable',
      value: 1,
    };
    const outage = [crash(1), crash(2), { type: 'start', node: 3 } as const, wait(20_000)];
    expect(
      await byHand('lost', crash(3), wait(15_000), unclean, wait(3_000), ...outage),
    ).toMatchObject({
      outcome: '“d” was acknowledged and then lost. In all, 9 records were lost.',
      causes: [
        'Only brokers 1 and 2 had it when it was acknowledged, which min.insync.replicas=2 allows.',
        'Brokers 1 and 2 crashed.',
        'Broker 3 became the leader without it, in an unclean election.',
      ],
      remedy: 'unclean.leader.election.enable=false',
    });
  });

  test('a loss that acks=all avoids only by rejecting the writes', async () => {
    const alone = [producer({ acks: '1' }), wait(2_000), crash(3), crash(2), wait(20_000)];
    const starts = [2, 3].map((node) => ({ type: 'start', node }) as const);
    const election = [wait(15_000), { type: 'electLeader', election: 'unclean' } as const];
    const faults = [...alone, crash(1), ...starts, ...election, wait(15_000)];
    expect(await byHand('lost', ...faults)).toMatchObject({
      remedy: 'acks=all',
      costsWrites: true,
    });
  });

  test('a loss names the pause that kept the record from a broker @full', async () => {
    const on = (type: 'pause' | 'resume', ...nodes: number[]) =>
      nodes.map((node) => ({ type, node }));
    const unfetched = [...on('pause', 2, 3), wait(5_000), crash(1), ...on('resume', 2, 3)];
    const unstored = [...on('pause', 1), wait(15_000), crash(1)];
    const causesOf = async (acks: string, faults: Command[]) =>
      (await byHand('lost', producer({ acks }), wait(2_000), ...faults, wait(20_000))).causes;
    expect(await causesOf('1', unfetched)).toContain(
      'Broker 2 was paused, so broker 2 could not fetch the record.',
    );
    expect(await causesOf('0', unstored)).toContain('Broker 1 was paused.');
  });

  test('a duplicate', async () => {
    const settings = producer({ 'enable.idempotence': false, 'request.timeout.ms': 2_000 });
    const pause: Command[] = [{ type: 'pause', node: 3 }, wait(4_000), { type: 'resume', node: 3 }];
    expect(await byHand('duplicated', settings, ...pause, wait(5_000))).toMatchObject({
      outcome: '“d” is in the log twice.',
      events: ['NodeChanged', 'RecordsAppended', 'RecordRetried', 'RecordsAppended'],
      remedy: 'enable.idempotence=true',
    });
  });

  test('a failed write, and a pause that has not ended @full', async () => {
    const settings = producer({ 'delivery.timeout.ms': 5_000, 'request.timeout.ms': 2_000 });
    const faults = [settings, crash(3), crash(2), wait(20_000)];
    const belowMin = 'Without brokers 2 and 3, the ISR fell below min.insync.replicas=2.';
    expect((await byHand('failed', ...faults)).causes).toContain(belowMin);
    const pause = await byHand('outages', ...faults);
    expect([pause.outcome, pause.causes.at(-1)]).toEqual([
      'Writes have been waiting for 19 s. 7 writes failed meanwhile.',
      belowMin,
    ]);
  });

  test.each([
    [1, 'Broker 1 crashed.'],
    [3, 'Broker 3 crashed.'],
  ])('a pause after a crash of broker %i, and not a later fault elsewhere', async (node, cause) => {
    const elsewhere: Command = { type: 'disconnect', node: 2, peer: 3 };
    const other: Command = node === 1 ? elsewhere : { ...elsewhere, peer: 'client' };
    expect((await byHand('outages', crash(node), other, wait(15_000))).causes[0]).toBe(cause);
  });

  test('a pause names every fault that it needs @full', async () => {
    const causesOf = async (...faults: Command[]) =>
      (await byHand('outages', ...faults, wait(40_000))).causes;
    expect(await causesOf({ type: 'crash', node: 'controller' }, crash(1))).toEqual([
      'The controller crashed.',
      'Broker 1 crashed.',
    ]);
    expect((await causesOf(crash(2), wait(4_000), crash(3)))[0]).toBe('Brokers 2 and 3 crashed.');
    expect(
      await causesOf(producer({ acks: '1' }), wait(100), { type: 'pause', node: 1 }),
    ).toContain('The producer went on waiting for broker 1, until its request timed out.');
  });

  test.each(sampled([5_000, 15_000], 2))(
    'a pause with acks=1 is not blamed on the ISR, %i ms on',
    async (ms) => {
      const faults = [producer({ acks: '1' }), crash(3), wait(15_000), crash(1), wait(ms)];
      const { causes } = await byHand('outages', ...faults);
      expect(causes[0]).toContain('crashed');
      expect(causes.join()).not.toContain('ISR');
    },
  );

  test('a request that was made by hand too', async () => {
    const write: Command = { type: 'produce', acks: '1', values: ['Y'] };
    const { outcome, causes } = await byHand(
      'lost',
      { type: 'disconnect', node: 1 },
      write,
      wait(12_000),
    );
    expect([outcome, causes[0]]).toEqual([
      '“Y” was acknowledged and then lost.',
      'Broker 1 was isolated from the cluster, so no follower could fetch the record.',
    ]);
  });

  test('an acknowledgement leads to the one before, and a count that never rose has no debrief', async () => {
    const track = await sandbox('kafka', wait(5_000));
    const newest = defined(debriefOfCount(track, 'acknowledged', track.frameCount - 1));
    const earlier = defined(debriefOfCount(track, 'acknowledged', defined(newest.earlier)));
    expect([newest, earlier].map(outcomeText)).toEqual([
      '“c” was acknowledged.',
      '“b” was acknowledged.',
    ]);
    expect(debriefOfCount(track, 'lost', track.frameCount - 1)).toBeNull();
  });
});
