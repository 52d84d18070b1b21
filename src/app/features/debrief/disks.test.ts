import { expect, test } from 'vitest';
import type { Command } from '../../../core/command';
import type { Experiment } from '../../../core/experiment';
import { defined } from '../../../core/testing/defined';
import { debriefOfRun } from '../../../engine/debrief';
import { experimentCommands } from '../../../engine/experiments';
import { partitionNameOf } from '../../../engine/partitions/each-partition';
import type { TrackHandle } from '../../../engine/track-handle';
import { sampled } from '../../../testing/sweep';
import { remedyOf } from '../../../worker/compare/remedy';
import type { Run } from '../../../worker/storage/run';
import { newClusterSandbox } from '../sandbox/new-sandbox';
import { sandboxWith, wait } from '../sandbox/testing/sandbox-with';
import { causeText, outcomeText, remedyText } from './debrief-text';

const TWO_DIRS = { 'kafka.logDirs': '2' };

function debriefOf(track: TrackHandle) {
  const from = track.lastFrameOf(1);
  return defined(debriefOfRun(track, { from }, track.frameCount - 1).debrief);
}

const causesOf = (track: TrackHandle) => debriefOf(track).causes.map(causeText);
const containing = (...parts: string[]) =>
  parts.map((part) => expect.stringContaining(part) as string);

async function remedyFor(track: TrackHandle) {
  const run = { modelId: track.modelId, config: track.config, title: '' } as Run;
  const found = debriefOfRun(track, { from: track.lastFrameOf(1) }, track.frameCount - 1);
  const [from, partition] = [defined(found.debrief?.causes[0]).frame, partitionNameOf(found.track)];
  return (await remedyOf({ run, track }, { count: 'outages', from, partition }))?.label ?? null;
}

function tried(track: TrackHandle, experiment: Experiment): TrackHandle {
  for (const command of defined(experimentCommands(track, 1, experiment))) track.perform(command);
  return track;
}

const slow = (broker: number): Command => ({ type: 'slowLogDir', broker, delayMs: 60_000 });

test('a full disk is a halt and a session timeout, which no setting is offered against @full', async () => {
  const track = tried(await sandboxWith({}), 'fullDisk');
  expect(causesOf(track)).toEqual(
    containing('Broker 1 found its disk full, and halted', 'waited 9 s', 'retried'),
  );
  expect(await remedyFor(track)).toBeNull();
});

test('a full second directory fails over without a pause, and is back after a restart', async () => {
  const track = tried(await sandboxWith(TWO_DIRS), 'fullDisk');
  expect(debriefOf(track).outcome.count).toBeNull();
  expect(causesOf(track)[0]).toContain('offline and kept running');
  expect(causesOf(track)).toContain('After a repair and a restart, broker 1 rejoined the ISR.');
  expect(track.end.view.partition.isr).toEqual([1, 2, 3]);
});

test('a slow append holds up writes until the lag limit, so a lower limit helps', async () => {
  const track = tried(await sandboxWith({}), 'slowDisk');
  expect(causesOf(track)).toEqual(
    containing('Broker 3’s disk', 'until its append', 'replica.lag.time.max.ms', 'retried'),
  );
  expect(await remedyFor(track)).toBe('replica.lag.time.max.ms=10000');
});

test('a slow leader is blamed for its followers’ lag, and no setting is offered', async () => {
  const track = await sandboxWith({}, [slow(1), wait(55_000)]);
  expect(causesOf(track)).toEqual(
    containing('Broker 1’s disk', 'its slow reads', 'below min.insync.replicas'),
  );
  expect(await remedyFor(track)).toBeNull();
});

test('followers that flap under a slow leader are named once, and not as recovered', async () => {
  const track = await sandboxWith({}, [slow(1)]);
  for (const ms of [65_000, 48_000, 15_000, 37_000]) {
    track.perform(wait(ms));
    const causes = causesOf(track);
    expect(new Set(causes).size).toBe(causes.length);
    expect(causes.join()).not.toContain('rejoined');
  }
});

test.each([1, 3])(
  'a mildly slow disk on broker %i is a growing backlog, not a pause that has ended',
  async (broker) => {
    const track = await sandboxWith({}, [
      { type: 'slowLogDir', broker, delayMs: 5_000 },
      wait(100_000),
    ]);
    const { debrief } = debriefOfRun(track, { count: 'outages' }, track.frameCount - 1);
    const causes = defined(debrief).causes.map(causeText).join();
    expect(causes).toMatch(/[23]\d records had piled up/);
    expect(causes).not.toContain('went on');
    expect(outcomeText(defined(debrief))).toMatch(
      /^Writes paused \d\d times, for \d+ s in all\. This pause lasted/,
    );
  },
);

test('a long slow interval names its failed writes, its earlier pauses and the repair that ended it @full', async () => {
  const track = await sandboxWith({}, [
    { type: 'slowLogDir', broker: 3, delayMs: 5_000 },
    wait(260_000),
    { type: 'repairLogDir', broker: 3 },
    wait(5_000),
  ]);
  const debrief = defined(debriefOfRun(track, { count: 'outages' }, track.frameCount - 1).debrief);
  expect(outcomeText(debrief)).toMatch(
    /^Writes paused \d\d times.* \d+ writes failed meanwhile\.$/,
  );
  expect(debrief.causes.map(causeText)).toContain('Broker 3’s disk was repaired.');
});

test('failed writes are put down to both disks, and not to the shutdown that follows a repair', async () => {
  const track = await sandboxWith(TWO_DIRS, [
    { type: 'failLogDir', broker: 1, dir: 1 },
    wait(8_000),
    { type: 'fillLogDir', broker: 2, dir: 0 },
    wait(125_000),
    { type: 'repairLogDir', broker: 1, dir: 1 },
    { type: 'shutdown', broker: 1 },
    wait(10_000),
  ]);
  const { debrief } = debriefOfRun(track, { count: 'failed' }, track.frameCount - 1);
  const causes = defined(debrief).causes.map(causeText).join();
  expect(causes).toMatch(/Broker 1 found that its disk had failed.*Broker 2 found its disk full/);
  expect(causes).not.toContain('began a controlled shutdown');
});

test('a lower lag limit is not offered if another partition pauses as long under it @full', async () => {
  const failure: Command = { type: 'failLogDir', broker: 2, dir: 1 };
  const stalled = await sandboxWith(TWO_DIRS, [failure, wait(50_000)], newClusterSandbox());
  expect(debriefOf(stalled).outcome.count).toBe('outages');
  expect(await remedyFor(stalled)).not.toBe('replica.lag.time.max.ms=10000');
  const slowed = tried(await sandboxWith({}, [], newClusterSandbox()), 'slowDisk');
  expect(await remedyFor(slowed)).not.toBe('replica.lag.time.max.ms=10000');
});

test('a remedy for one partition names the pause that is left in another', () => {
  const remedy = {
    label: 'acks=1',
    changes: {},
    isLessSafe: true,
    isLessAvailable: false,
    effect: { kind: 'avoidsLast', partitions: ['orders-3'] },
    stillPaused: { partition: 'orders-3', ms: 30_000 },
  } as const;
  expect(remedyText(remedy, 'outages')).toBe(
    'With acks=1, this partition does not pause. Writes to orders-3 still pause for 30 s.',
  );
});

test('a failed fetcher is named', async () => {
  const track = await sandboxWith({}, [{ type: 'failFetcherPartition', broker: 3 }, wait(50_000)]);
  expect(causesOf(track)[0]).toBe('Broker 3’s fetcher marked the partition as failed.');
});

test('the wait for a follower’s offline replica leads to its start', async () => {
  const failure: Command = { type: 'failLogDir', broker: 3, dir: 1 };
  const track = await sandboxWith(TWO_DIRS, [failure, wait(28_000)]);
  expect(causesOf(track)).toEqual(
    containing('offline and kept running', 'did not fence', 'even outside the ISR'),
  );
  const [offlineMs = 0, , awaitedMs = Infinity] = debriefOf(track).causes.map(
    ({ frame }) => track.rows.nowMs[frame],
  );
  expect(awaitedMs - offlineMs).toBeLessThan(2_000);
});

test.each(
  sampled(
    [
      ['fullDisk', 'found its disk full, and halted'],
      ['slowDisk', 'disk began to delay'],
    ] as const,
    2,
    1,
  ),
)('%s in a cluster names the disk, and leaves no partition behind', async (experiment, cause) => {
  const track = tried(await sandboxWith({}, [], newClusterSandbox()), experiment);
  expect(causesOf(track)[0]).toContain(cause);
  expect(track.rows.underReplicated.at(-1)).toBe(0);
});
