import { describe, expect, it } from 'vitest';
import { EXPERIMENTS, type Experiment } from '#sim/core/experiment';
import { scoreboardOf } from '#sim/core/scoreboard-of';
import { experimentCommands } from './experiments';
import { busyKafka } from '#sim/models/kafka/testing/busy';
import { openTrack } from '#sim/models/load';

async function runningCluster(acks: string, startMs = 5_000, intervalMs = 2_000) {
  const track = await openTrack('kafka', busyKafka(intervalMs, acks));
  track.perform({ type: 'advanceClock', ms: startMs });
  return track;
}

async function after(experiment: Experiment, ...cluster: Parameters<typeof runningCluster>) {
  const track = await runningCluster(...cluster);
  const commands = experimentCommands(track, 1, experiment);
  if (commands === null) throw new Error(`${experiment} did not start`);
  for (const command of commands) track.perform(command);
  track.perform({ type: 'advanceClock', ms: 45_000 });
  const { view } = track.end;
  return { track, commands, view, score: view.clients?.scoreboard };
}

describe('experiments', () => {
  it.each([
    [5_000, 2_000],
    [6_007, 2_000],
    [3_333, 200],
  ])(
    'a crash at the worst moment after %i ms loses a record only with acks=1',
    async (...start) => {
      expect((await after('worstMomentCrash', '1', ...start)).score?.lost).toBe(1);
      const safe = await after('worstMomentCrash', 'all', ...start);
      expect(safe.score).toMatchObject({ lost: 0, duplicated: 0, outages: 1 });
      expect(safe.view.partition.leader).toBe(2);
    },
  );

  it('a crash at the worst moment under acks=all loses a record when replayed with acks=1', async () => {
    const { track } = await after('worstMomentCrash', 'all');
    const replayed = await openTrack('kafka', busyKafka(2_000, '1'));
    for (const command of track.commands) replayed.perform(command);
    expect(replayed.end.view.clients?.scoreboard.lost).toBe(1);
  });

  it.each(EXPERIMENTS)(
    '%s ends with a healthy cluster and loses nothing with acks=all',
    async (experiment) => {
      const { view, score, track } = await after(experiment, 'all');
      expect(track.rows.kinds).not.toContain('CommandRejected');
      expect(view.partition.isr).toEqual([1, 2, 3]);
      expect(view.links).toEqual([]);
      expect(score).toMatchObject({ lost: 0, failed: 0, outageSinceMs: null });
    },
  );

  it('a rolling restart restarts every broker', async () => {
    const { commands } = await after('rollingRestart', 'all');
    expect(commands.flatMap((command) => (command.type === 'start' ? command.node : []))).toEqual([
      1, 2, 3,
    ]);
  });

  it('a slow follower holds up writes only with acks=all', async () => {
    expect((await after('slowFollower', 'all')).score?.outages).toBeGreaterThan(0);
    expect((await after('slowFollower', '1')).score?.outages).toBe(0);
  });

  it.each([2_000, 0])(
    'a flapping follower leaves and rejoins three times, with a write interval of %i ms',
    async (intervalMs) => {
      const { track, view } = await after('flappingFollower', 'all', 5_000, intervalMs);
      expect(track.health.map(({ underReplicated }) => underReplicated)).toEqual([
        0, 1, 0, 1, 0, 1, 0,
      ]);
      // The leader proposed every change, so its meters have counted them.
      expect(view.brokers[0]?.internals?.meters).toMatchObject({ isrShrinks: 3, isrExpands: 3 });
    },
  );

  it('does not start without a running leader', async () => {
    const track = await runningCluster('all');
    track.perform({ type: 'crash', node: 1 });
    expect(experimentCommands(track, 2, 'lostDisk')).toBeNull();
  });
});

it('counts the records of hand-made requests', async () => {
  const track = await runningCluster('all', 1_000, 0);
  const score = () => scoreboardOf(track.end.view, track.end.history.produceRequests);
  track.perform({ type: 'produce', acks: 'all', values: ['x', 'y', 'z'] });
  track.perform({ type: 'produce', acks: '1', values: ['to a follower'], broker: 2 });
  track.perform({ type: 'advanceClock', ms: 1_000 });
  expect(score()).toMatchObject({ acknowledged: 3, failed: 1, lost: 0 });
  track.perform({ type: 'disconnect', node: 1 });
  track.perform({ type: 'produce', acks: '1', values: ['v', 'w'] });
  track.perform({ type: 'advanceClock', ms: 20_000 });
  expect(score()).toMatchObject({ acknowledged: 5, failed: 1, lost: 2 });
});
