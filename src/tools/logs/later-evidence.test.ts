import { describe, expect, test } from 'vitest';
import { whenOf } from './cluster/story/item';
import { restartDoubts } from './explain/restart-doubts';
import { readEvidence } from './read-evidence';
import { LOSSY } from './testing/damages';
import { storyIn } from './testing/story-of';

const storyOf = (...texts: string[]) => storyIn(readEvidence(`${texts.join('\n')}\n`));
const date = (time: string) => `2025-03-04 ${time}`;
const logged = (time: string, message: string, level = 'INFO') =>
  `[${date(time)},000] ${level} ${message} (kafka.server.ReplicaFetcherThread)`;
const described = (isr = '1,2,3') =>
  [
    'Topic: orders\tPartitionCount: 2\tReplicationFactor: 3\tConfigs: min.insync.replicas=2',
    ...[0, 1].map(
      (id) => `\tTopic: orders\tPartition: ${id}\tLeader: 1\tReplicas: 1,2,3\tIsr: ${isr}`,
    ),
  ].join('\n');
const HEALTHY = 'Both partitions are fully replicated now';

const header = (id: number) => `b${id}:9092 (id: ${id} rack: null isFenced: false) -> (`;
const LISTS: Record<string, (ids: number[]) => string> = {
  'kafka-broker-api-versions': (ids) =>
    ids.map((id) => `${header(id)}\n\tProduce(0): 0 to 13 [usable: 13]\n)`).join('\n'),
  'its lines with an id': (ids) => ids.map(header).join('\n'),
  'kafka-cluster list-endpoints': (ids) =>
    [
      'ID  HOST  PORT  RACK  STATE  ENDPOINT_TYPE',
      ...ids.map((id) => `${id}  b${id}  9092  null  unfenced  broker`),
    ].join('\n'),
  kcat: (ids) =>
    [` ${ids.length} brokers:`, ...ids.map((id) => `  broker ${id} at b${id}:9092`)].join('\n'),
};

describe.each(Object.entries(LISTS))('a list of brokers from %s', (_tool, list) => {
  const output = [date('15:00:00'), described()];

  test.each(
    Object.entries({
      later: [...output, date('15:10:00'), list([3, 1])],
      'right below the output': [...output, list([3, 1])],
      'without a time': [list([3, 1]), ...output],
      'after a whole list': [...output, list([1, 2, 3]), date('15:10:00'), list([3, 1])],
      'before a whole list': [...output, list([3, 1]), date('15:10:00'), list([2, 1, 3])],
    }),
  )('contradicts the output if it lacks a broker, %s', (_when, texts) => {
    const { headline, cluster, text } = storyOf(...texts);
    expect(headline).toBe('The present state is unknown');
    expect(text).toContain('broker 2 that the output may not reflect');
    expect(restartDoubts(cluster)).not.toEqual([]);
  });

  test('raises no doubt if it is whole, or older than the output', () => {
    for (const texts of [
      [...output, list([2, 1, 3])],
      [date('14:00:00'), list([3, 1]), ...output],
    ]) {
      const { headline, cluster, findings } = storyOf(...texts);
      expect([headline, restartDoubts(cluster), findings]).toEqual([HEALTHY, [], []]);
    }
  });
});

describe('what an output shows after a log', () => {
  const updated = (time: string, partition: number, isr: string, version: number) =>
    logged(
      time,
      `[Partition orders-${partition} broker=1] ISR updated to ${isr} and version updated to ${version}`,
    );
  const log = [0, 1].map((partition) => updated('15:57:13', partition, '1,2,3', 4));
  const eventsOf = (...texts: string[]) =>
    storyOf(...texts).episodes.map((item) => `${whenOf(item, false)}: ${item.title}`);

  test('has happened by its time, if it has one', () => {
    expect(eventsOf(...log, date('16:30:00'), described('1,3'))).toEqual([
      'By 16:30:00: Broker 2 leaves the ISR',
    ]);
  });

  test('is seen after the line before it, if it has none', () => {
    expect(eventsOf(...log, described('1,3'))).toEqual([
      'Seen after 15:57:13: Broker 2 leaves the ISR',
    ]);
    expect(eventsOf(date('16:30:00'), described(), described('1,3'))).toEqual([
      'Seen after 16:30:00: Broker 2 leaves the ISR',
    ]);
  });

  test('is no part of the event of that line', () => {
    expect(eventsOf(...log, updated('15:58:00', 0, '1,3', 5), described('1,3'))).toEqual([
      '15:58:00: Broker 2 leaves the ISR',
      'Seen after 15:58:00: Broker 2 leaves the ISR',
    ]);
  });
});

describe.each<(leader: number) => string>([
  (leader) =>
    `[ReplicaFetcher replicaId=3, leaderId=${leader}, fetcherId=0] Truncating partition orders-0 with TruncationState(offset=5, completed=true)`,
  (leader) =>
    `[ReplicaFetcher replicaId=3, leaderId=${leader}, fetcherId=0] Error for partition orders-0 at offset 5`,
  (leader) =>
    `[ReplicaFetcher replicaId=3, leaderId=${leader}, fetcherId=0] Partition orders-0 has an older epoch (3) than the current leader.`,
  (leader) =>
    `[ReplicaFetcherThread-0-${leader}], Error for partition [orders,0] to broker ${leader}`,
  (leader) =>
    `[ReplicaFetcherManager on broker 3] Added fetcher to broker ${leader} for partitions Map(orders-0 -> InitialFetchState(None,BrokerEndPoint(id=${leader}),3,5))`,
])('a fetcher’s line, form %#', (message) => {
  const CONTRADICTION = 'names another leader for orders-0,';
  const output = [date('15:00:00'), described()];

  test('is a contradiction if it names another leader after the output', () => {
    for (const above of [output, [described()]]) {
      const { text, headline } = storyOf(...above, logged('15:10:00', message(2)));
      expect(text).toContain(CONTRADICTION);
      expect(headline).toBe('The present state is unknown');
    }
  });

  test('is none if it names the same leader, or is older', () => {
    expect(storyOf(...output, logged('15:10:00', message(1))).text).not.toContain(CONTRADICTION);
    expect(storyOf(logged('14:00:00', message(2)), ...output).headline).toBe(HEALTHY);
  });
});

test.each(['wrap', 'wrapWords', 'wrapAndIndent'])(
  'a truncation below the high watermark is read after %s at any usual width',
  (name) => {
    const line = logged(
      '15:10:00',
      '[ReplicaFetcher replicaId=3, leaderId=1, fetcherId=0] Truncating orders-0 to offset 1200 below high watermark 1234',
      'WARN',
    );
    const { headline } = storyOf(described(), line);
    expect(headline).toMatch(/^At least 34 offsets in 1 partition were truncated/);
    for (let width = 40; width <= 180; width++) {
      const wrapped = LOSSY[name]?.(line, width) ?? '';
      expect(storyOf(described(), wrapped).headline, wrapped).toBe(headline);
    }
  },
);

test('such a warning needs no logger, and leaves the line below it alone', () => {
  const { headline, cluster } = storyOf(
    described(),
    `${date('15:10:00')},000 WARN Truncating orders-0 to offset 5`,
    'below high watermark 9',
    'What does this mean?',
  );
  expect(headline).toMatch(/^At least 4 offsets in 1 partition were truncated/);
  expect(cluster.evidence.unrecognisedSample.map(({ line }) => line)).toEqual([6]);
});
