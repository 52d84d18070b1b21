import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { kafkaLoad, MINIKAFKA_LOAD } from '#hosts/bench/long-run';
import type { Command } from '#sim/core/command';
import { firstDifference } from '#sim/core/log';
import type { ClusterConfig } from '#sim/core/model';
import { slice } from '#sim/core/vector';
import { brokerOf } from '#sim/core/view';
import { eachPartition } from '#sim/engine/partitions/each-partition';
import type { TrackHandle } from '#sim/engine/track-handle';
import { kafkaDefaults } from '#sim/models/kafka/defaults';
import { busyKafka } from '#sim/models/kafka/testing/busy';
import { anyTopicsWalk, anyWalk, walk } from '#sim/models/kafka/testing/walk';
import { openTrack } from '#sim/models/load';
import { anyRun } from '#sim/models/minikafka/testing/arbitrary';
import { caseCount } from '#testing/random-cases';
import type { TableWindow } from '../protocol';
import { openScenario } from '../testing/opened';
import { fetchTableResponse } from './fetches';
import { replicaLogsResponse } from './records';
import { WINDOW_ROWS } from './table-window';

async function trackOf(modelId: string, config: ClusterConfig, commands: readonly Command[]) {
  const track = await openTrack(modelId, config);
  for (const command of commands) track.perform(command);
  return track;
}

/** Every row of a table, read one window after the other. */
function allRows<Row>(read: (around: number) => TableWindow<Row>): readonly Row[] {
  const all: Row[] = [];
  const { total } = read(0);
  while (all.length < total) {
    const { from, rows } = read(all.length + WINDOW_ROWS / 2);
    all.push(...rows.slice(all.length - from));
  }
  return all;
}

const fetchRows = (track: TrackHandle) =>
  allRows((around) => fetchTableResponse(track, { frame: 0, around, until: null }).table);

function expectLogsAt(track: TrackHandle, frame: number): void {
  const { brokers } = track.frame(frame).after.view;
  const read = (around: number) => replicaLogsResponse(track, { frame, around }).table;
  const { replicas, divergences } = read(0);
  const rows = allRows(read);
  for (const { brokerId, log } of brokers) {
    const column = replicas.findIndex((replica) => replica.brokerId === brokerId);
    const records = slice(log.batches).flatMap(({ values, leaderEpoch, baseOffset }) =>
      values.map((value, at) => ({ offset: baseOffset + at, leaderEpoch, value })),
    );
    expect(rows.map((row) => row[column] ?? null)).toEqual(
      rows.map((_, at) => records[at] ?? null),
    );
    expect(rows.length).toBeGreaterThan(records.length);
  }
  const expected = brokers.flatMap((one, at) =>
    brokers.slice(at + 1).flatMap((other) => {
      const offset = firstDifference(one.log, other.log);
      return offset === null ? [] : { brokers: [one.brokerId, other.brokerId], offset };
    }),
  );
  expect(divergences).toEqual(expected.sort((one, other) => one.offset - other.offset));
}

function expectFetchesOf(track: TrackHandle): void {
  const rows = fetchRows(track);
  const frames = track.frames({ from: 0, to: track.frameCount });
  const wanted = frames.filter(({ event }) =>
    event.type === 'Routine'
      ? /^fetch(edNothing|FailedAgain)/.test(event.what)
      : /^(Fetch(?!er)|Follower(Fetched|Progressed|High)|LogTruncated|HighWatermarkAdvanced)/.test(
          event.type,
        ),
  );
  expect(rows.map(({ frame }) => frame)).toEqual(wanted.map(({ index }) => index));
  for (const [at, { event, after }] of wanted.entries()) {
    for (const replica of rows[at]?.replicas ?? []) {
      const broker = brokerOf(after.view, replica.brokerId);
      expect(replica.logEndOffset).toBe(broker?.log.endOffset);
      if (replica.role !== 'down') expect(replica.highWatermark).toBe(broker?.highWatermark);
      if (event.type === 'FollowerProgressed' && event.follower === replica.brokerId)
        expect([rows[at]?.brokerId, replica.remoteLogEndOffset]).toEqual([
          event.follower,
          event.to,
        ]);
    }
  }
}

const kafkaRuns = (walks: ReturnType<typeof anyWalk>) =>
  walks.map(({ config, wishes }) => ({ config, commands: walk(config, wishes).commands }));

test.each([
  ['MiniKafka', 'minikafka', anyRun(40)],
  ['Kafka', 'kafka', kafkaRuns(anyWalk(20))],
  ['Kafka with several partitions', 'kafka', kafkaRuns(anyTopicsWalk(10))],
] as const)('both tables agree with the frames of random runs of %s', async (_, modelId, runs) => {
  const anyOf: fc.Arbitrary<{ config: ClusterConfig; commands: readonly Command[] }> = runs;
  await fc.assert(
    fc.property(anyOf, async ({ config, commands }) => {
      for (const track of eachPartition(await trackOf(modelId, config, commands))) {
        for (let frame = track.frameCount - 1; frame >= 0; frame -= 17) expectLogsAt(track, frame);
        expectFetchesOf(track);
      }
    }),
    { numRuns: caseCount(4) },
  );
});

test('a long log is sent one window at a time, around the place that is asked for', async () => {
  const { modelId, config } = MINIKAFKA_LOAD;
  const batch: Command = {
    type: 'produce',
    acks: '1',
    values: Array.from({ length: 100 }, (_, at) => `r${at}`),
  };
  const half = Array.from({ length: 50 }, () => batch);
  const track = await trackOf(modelId, { ...config, replicaLagMaxOffsets: 20_000 }, [
    ...half,
    { type: 'fetchFollowers' },
    ...half,
  ]);
  const frame = track.frameCount - 1;
  const windows = (['start', 'highWatermark', 'end', 777] as const).map((around) => {
    const { from, rows, total } = replicaLogsResponse(track, { frame, around }).table;
    return [from, rows.length, total];
  });
  expect(windows).toEqual([0, 4_976, 9_953, 753].map((from) => [from, 48, 10_001]));
  expectLogsAt(track, frame);
  expect(() => replicaLogsResponse(track, { frame, around: NaN })).toThrow();
});

test('the logs of the truncation lesson diverge until the follower truncates', async () => {
  const { tab, frames } = await openScenario('log-truncation');
  const { table } = await tab.ask({
    type: 'fetchTable',
    frame: frames - 1,
    around: 0,
    until: null,
  });
  const frame = table.rows.find(({ kind }) => kind === 'truncation')?.frame ?? 0;
  const logsAt = async (at: number) =>
    (await tab.ask({ type: 'replicaLogs', frame: at, around: 'divergence' })).table;
  const [before, after] = [await logsAt(frame - 1), await logsAt(frame)];
  expect(before.landmarks.divergence).toBe(after.replicas[0]?.logEndOffset);
  expect(after.divergences).toEqual([]);

  const hidden = await tab.ask({ type: 'fetchTable', frame: 0, around: 'end', until: frame - 1 });
  expect(hidden.table.rows).toEqual(table.rows.filter((row) => row.frame < frame));
});

test('the table of fetches follows a live command that grows, is shortened and is followed by a command', async () => {
  const track = await trackOf('kafka', busyKafka(500), [
    { type: 'advanceClock', ms: 1_000, live: true },
  ]);
  for (const ms of [4_000, 1_503, 3_000, 2_002]) {
    expectFetchesOf(track);
    track.replaceClock({ type: 'advanceClock', ms, live: true });
  }
  track.perform({ type: 'crash', node: 2 });
  track.perform({ type: 'advanceClock', ms: 3_000, live: true });
  expectFetchesOf(track);
});

test('a fetch that changes nothing has a row if the run shows background traffic', async () => {
  const kafka = { ...kafkaDefaults([1, 2]), showRoutine: true };
  const config = { ...kafkaLoad([1, 2]).config, kafka };
  const track = await trackOf('kafka', config, [{ type: 'advanceClock', ms: 2_000 }]);
  expect(fetchRows(track).at(-1)).toMatchObject({ kind: 'empty', brokerId: 2 });
});
