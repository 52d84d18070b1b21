// In the cluster sandbox, broker 1 leads orders-3 and orders-4, and broker 4 leads orders-2 and orders-5.
import { expect, test } from 'vitest';
import type { Command } from '../../../core/command';
import { defined } from '../../../core/testing/defined';
import { debriefOfCount, debriefOfExperiment, debriefOfRun } from '../../../engine/debrief';
import type { TrackHandle } from '../../../engine/track-handle';
import { openTrack } from '../../../models/load';
import { remedyOf } from '../../../worker/compare/remedy';
import type { Run } from '../../../worker/storage/run';
import { explainInCluster } from '../../../worker/frames/explain-in-cluster';
import { previewResponse } from '../../../worker/frames/preview';
import { newClusterSandbox } from '../sandbox/new-sandbox';
import { causeText } from './debrief-text';

const wait = (ms: number): Command => ({ type: 'advanceClock', ms });
const DISCONNECT: Command = { type: 'disconnect', node: 1, peer: 3 };

async function after(...commands: readonly Command[]): Promise<TrackHandle> {
  const { modelId, config } = newClusterSandbox();
  const track = await openTrack(modelId, config);
  for (const command of commands) track.perform(command);
  return track;
}

function outageCauses(track: TrackHandle, partition: number): readonly string[] {
  const debrief = debriefOfCount(track.inPartition(partition), 'outages', track.frameCount - 1);
  return defined(debrief).causes.map(causeText);
}

const behind = (partition: string, broker: number): string =>
  `The writes waited behind a request for ${partition}, because broker ${broker} handles a connection’s requests one at a time.`;

test('a healthy partition’s outage is traced to the request that blocks its connection @full', async () => {
  const track = await after(DISCONNECT, wait(25_000));
  expect(outageCauses(track, 4)).toEqual([
    'Broker 1 was disconnected from broker 3.',
    behind('orders-3', 1),
  ]);
  expect(outageCauses(track, 3).join()).not.toContain('behind');
  const producer = { kind: 'client', role: 'producer' } as const;
  const answer = explainInCluster(track.inPartition(4), track.frameCount - 1, producer);
  expect(answer?.whyNot).toContain('still handling the producer’s earlier request for orders-3');
  // The same holds once the writes have resumed.
  track.perform(wait(30_000));
  expect(outageCauses(track, 4)).toContain(behind('orders-3', 1));
});

test('so is one that two crashes cause', async () => {
  const crash = (node: number): Command => ({ type: 'crash', node });
  const track = await after(crash(1), wait(19_000), crash(2), wait(22_000));
  expect(outageCauses(track, 5).at(-1)).toMatch(
    /^The writes waited behind a request for orders-[24],/,
  );
  // Their own ISRs are too small, whatever else they wait for.
  for (const partition of [2, 3])
    expect(outageCauses(track, partition).join()).toContain('below min.insync.replicas');
  expect(outageCauses(track, 3).join()).not.toContain('behind');
});

test('a pause for a follower that is unfenced but outside the ISR says so', async () => {
  const isolation = [{ type: 'disconnect', node: 2 }, wait(12_500)] as const;
  const track = await after(...isolation, { type: 'reconnect', node: 2 }, wait(20_000));
  expect(outageCauses(track, 3)).toEqual([
    'Broker 2 was isolated from the cluster.',
    expect.stringMatching(/^The controller removed broker 2 from the ISR/),
    expect.stringMatching(/^Writes waited for broker 2 even outside the ISR/),
    'Broker 2 caught up and rejoined the ISR.',
  ]);
});

test('the preview of a disconnection names every partition that it affects @full', async () => {
  const { summary } = previewResponse(await after(), { command: DISCONNECT, after: 0 });
  expect(summary).toMatch(/^orders-[13]: Broker [13] leaves the ISR after about \d+ s\./);
  expect(summary).toMatch(/The leader or the ISR also changes in orders-[13]\./);
  expect(summary).toContain('Writes stall in orders-1, orders-3 and orders-4.');
});

test('a preview tells of stalled writes where nothing else changes @full', async () => {
  const track = await after({ type: 'crash', node: 'controller' }, wait(1_000));
  const command = { type: 'crash', node: 3 } as const;
  expect(previewResponse(track, { command, after: track.frameCount - 1 }).summary).toBe(
    'Broker 3 crashes. Writes stall in six partitions.',
  );
});

test('a preview counts a write that is under way as stalling @full', async () => {
  const track = await after({ type: 'send', client: 'producer', partition: 1 }, wait(1));
  const command = { type: 'disconnect', node: 3, peer: 'client' } as const;
  const { summary } = previewResponse(track, { command, after: track.frameCount - 1 });
  expect(summary).toMatch(/Writes stall in orders-1\.$/);
});

test('a rolling restart’s debrief tells of the broker that handed its leadership over @full', async () => {
  const restart = (broker: number): Command[] => [
    { type: 'shutdown', broker },
    wait(5_000),
    { type: 'start', node: broker },
    wait(20_000),
  ];
  // Broker 2 leads orders-0, and broker 3 only follows.
  const track = await after(...restart(3), ...restart(2));
  const { causes } = debriefOfExperiment(track.inPartition(0), 0, track.frameCount - 1);
  expect(causes.map(causeText).slice(0, 3)).toEqual([
    'Broker 2 began a controlled shutdown.',
    expect.stringContaining('moved the leadership to broker 3'),
    expect.stringMatching(/^Broker 2 /),
  ]);
});

test('the case before a pause is an earlier pause with its end', async () => {
  const faults = [{ type: 'crash', node: 1 }, wait(19_000), { type: 'crash', node: 2 }] as const;
  const track = (await after(...faults, wait(22_000))).inPartition(3);
  const newest = defined(debriefOfCount(track, 'outages', track.frameCount - 1));
  const earlier = defined(debriefOfCount(track, 'outages', defined(newest.earlier)));
  expect([earlier.outcome, newest.outcome]).toMatchObject([{ isOver: true }, { isOver: false }]);
});

test('the cluster’s time without writes is explained by its worst partition, not by the newest pause', async () => {
  const track = await after(wait(3_000), { type: 'crash', node: 1 }, wait(19_000));
  for (const of of [{ count: 'outages' }, { from: 0 }] as const)
    expect(debriefOfRun(track, of, track.frameCount - 1).track.partition).toBe(2);
});

test('a remedy says whether it leaves an earlier pause @full', async () => {
  const remedyAfter = async (...earlier: Command[]) => {
    const track = await after(...earlier, { type: 'disconnect', node: 4, peer: 2 }, wait(25_000));
    const run = { modelId: track.modelId, config: track.config, title: '' } as Run;
    const from = defined(track.stepStarts[earlier.length + 1]);
    return await remedyOf({ run, track }, { count: 'outages', from, partition: 'orders-0' });
  };
  expect(await remedyAfter(wait(12_500))).toMatchObject({
    label: 'acks=1',
    effect: { kind: 'avoids' },
  });
  // The failover of broker 1's partitions pauses writes under any setting.
  const failover = [wait(12_500), { type: 'crash', node: 1 }, wait(26_000)] as const;
  expect(await remedyAfter(...failover)).toMatchObject({
    label: 'acks=1',
    effect: { kind: 'avoidsLast', partitions: ['orders-3', 'orders-4'] },
  });
});

test('a pause names a disconnection that prolongs it', async () => {
  const disconnect = { type: 'disconnect', node: 2, peer: 4 } as const;
  const track = await after(
    wait(500),
    { type: 'crash', node: 1 },
    wait(9_060),
    disconnect,
    wait(60_000),
  );
  const causes = outageCauses(track, 4);
  expect(causes.slice(0, 1)).toEqual(['Broker 1 crashed.']);
  expect(causes).toContain('Broker 2 was disconnected from broker 4.');
  expect(causes.at(-1)).toContain('below min.insync.replicas');
});

test('a setting that cannot avoid a failover’s pause is offered if it shortens what follows @full', async () => {
  const faults = [
    { type: 'crash', node: 1 },
    wait(6_600),
    { type: 'disconnect', node: 2, peer: 4 },
  ] as const;
  const track = await after(wait(5_900), ...faults, wait(78_000));
  const run = { modelId: track.modelId, config: track.config, title: '' } as Run;
  const from = defined(track.stepStarts[2]);
  const remedy = await remedyOf({ run, track }, { count: 'outages', from, partition: 'orders-4' });
  expect(remedy).toMatchObject({ label: 'acks=1', isLessSafe: true });
  const effect = remedy?.effect.kind === 'shortens' ? remedy.effect : undefined;
  expect(effect?.originalMs).toBeGreaterThan(80_000);
  expect(effect?.shortenedMs).toBeLessThan(10_000);
});
