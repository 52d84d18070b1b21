/** Combines each harm with each event, at several times and on several brokers, and knows which pairs are connected. */
import { describe, expect, test } from 'vitest';
import { readEvidence } from '../../read-evidence';
import { described, shrinking, updated } from '../../testing/short-states';
import { storyIn } from '../../testing/story-of';
import { answersIn } from './answers';

const NOON = Date.UTC(2025, 0, 1, 12);
const HOUR_S = 3600;
const stamp = (second: number) =>
  new Date(NOON + 1000 * second).toISOString().slice(0, 19).replace('T', ' ');
const line = (second: number, text: string) => `[${stamp(second)},000] WARN ${text} (kafka.Log)\n`;
const causeOf = (...texts: string[]) =>
  storyIn(readEvidence(texts.map((text, index) => ({ name: `${index}.log`, text })))).cause?.text;

/** At noon, broker 1 is alone in the ISR of orders-0. The outputs list brokers 1 to 3 as its replicas. */
const REJECTION = `${line(0, '[ReplicaManager broker=1] Error processing append operation on partition orders-0')}org.apache.kafka.common.errors.NotEnoughReplicasException: The size of the current ISR Set(1) is insufficient to satisfy the min.isr requirement of 2 for partition orders-0\n`;
const PRODUCER = line(
  0,
  '[Producer clientId=shop] Got error produce response with correlation id 7 on topic-partition orders-0, retrying (9 attempts left). Error: NOT_ENOUGH_REPLICAS',
);
const output = (second: number, isr: string) => `${stamp(second)}\n${described(isr, 'orders')}`;
const recovery =
  line(-90, shrinking(1, '1,2', '1')) +
  line(-90, updated(1, '1', 5)) +
  line(-60, updated(1, '1,2', 6));

const warning = (second: number, leader: number, follower = 6) =>
  line(
    second,
    `[ReplicaFetcher replicaId=${follower}, leaderId=${leader}, fetcherId=0] Connection to node ${leader} (broker-${leader}:9092) could not be established. Node may not be available.`,
  );
const outage = (first: (broker: number) => string) => (second: number, broker: number) =>
  line(second, `[QuorumController id=9] ${first(broker)}`) +
  line(
    second + 60,
    `[QuorumController id=9] The request from broker ${broker} to unfence has been granted.`,
  );
const EVENTS = {
  'one follower’s warning': warning,
  'two followers’ warnings': (second: number, broker: number) =>
    warning(second, broker) + warning(second, broker, 7),
  'a fencing': outage((id) => `Fencing broker ${id} because its session has timed out.`),
  'a shutdown': outage(
    (id) => `Unfenced broker ${id} has requested and been granted a controlled shutdown.`,
  ),
};

describe.each(Object.entries(EVENTS))('%s', (_, event) => {
  test('is the cause where no harm is known', () => {
    expect(causeOf(event(0, 3))).toMatch(/roker 3/);
  });

  test.each([-3 * HOUR_S, -600, 600, 3 * HOUR_S])(
    'is no cause of a rejection %i s away',
    (second) => {
      for (const harm of [REJECTION, PRODUCER])
        expect(causeOf(harm, event(second, 3))).toBeUndefined();
    },
  );

  test.each([
    ['a rejection', [REJECTION, output(100, '1,2,3')]],
    ['a producer’s error', [PRODUCER, output(100, '1,2,3')]],
    ['a blocked partition', [output(0, '1')]],
    ['an under-replicated partition', [output(0, '1,2')]],
  ])('is the cause of %s only on a missing replica, whatever else happens', (_name, harm) => {
    expect(causeOf(...harm, event(-10, 5))).toBeUndefined();
    expect(causeOf(...harm, warning(-10, 5, 3))).toBeUndefined();
    const cause = causeOf(...harm, event(-10, 3));
    expect(cause).toMatch(/roker 3/);
    for (const other of Object.values(EVENTS))
      for (const second of [-HOUR_S, -100, HOUR_S])
        expect(causeOf(...harm, event(-10, 3), other(second, 5))).toBe(cause);
  });
});

test.each([
  [3, 6, false],
  [3, 1, true],
  [1, 3, true],
])(
  'without the replicas, a failed fetch from %i by %i needs a member of the ISR',
  (leader, follower, isCause) => {
    expect(causeOf(REJECTION, warning(-3, leader, follower)) !== undefined).toBe(isCause);
  },
);

test('the cause of another partition’s harm says what it does not explain, and yields to one that does', () => {
  const lag = line(-HOUR_S, shrinking(2, '2,3,4', '2,4')) + line(-HOUR_S, updated(2, '2,4', 5));
  expect(causeOf(REJECTION, lag)).toMatch(/lagging.* orders-0 may have another cause\.$/);
  const blocking = line(-HOUR_S, shrinking(1, '1,3', '1')) + line(-HOUR_S, updated(1, '1', 5));
  const earlier = REJECTION.replace(stamp(0), stamp(1 - HOUR_S)).replaceAll('orders', 't');
  expect(causeOf(blocking + earlier)).not.toContain('another cause');
  expect(causeOf(blocking + earlier + REJECTION)).toMatch(/orders-0 may have another cause/);
  expect(causeOf(REJECTION, lag, warning(-3, 2, 1))).toMatch(
    /^Broker 1 cannot fetch(?!.*another cause)/,
  );
});

test('logs alone do not end well if a producer is rejected', () => {
  expect(storyIn(readEvidence(recovery)).present).toMatch(/^The logs end with no partition/);
  for (const topic of ['t', 'orders'])
    expect(storyIn(readEvidence(recovery + PRODUCER.replace('orders', topic))).present).toMatch(
      /unknown/,
    );
});

describe('the headline names blocked writes', () => {
  const AFTER_APPEND = PRODUCER.replace('NOT_ENOUGH_REPLICAS', '$&_AFTER_APPEND');
  const contexts = {
    'an earlier recovery': recovery,
    'an earlier output': output(-100, '1,2,3'),
    'a later output': output(100, '1,2,3'),
    'an under-replicated partition': output(100, '1,2'),
    'a blocked partition': output(100, '1'),
    ...Object.fromEntries(Object.entries(EVENTS).map(([name, event]) => [name, event(-10, 3)])),
  };
  const headlineOf = (text: string) => storyIn(readEvidence(text)).headline;
  const orders = output(100, '1,2,3');
  const users = output(100, '1,2,3').replaceAll('orders', 'users');

  describe.each(Object.entries(contexts))('beside %s', (_, context) => {
    test('once for each partition', () => {
      for (const error of [REJECTION, PRODUCER, PRODUCER.repeat(20), AFTER_APPEND])
        for (const text of [context + error, error + context, recovery + context + error])
          expect(headlineOf(text).match(/reject|blocked/g), text).toHaveLength(1);
    });

    test('whichever error names another partition', () => {
      for (const error of [PRODUCER, AFTER_APPEND].map((each) => each.replace('orders', 'users'))) {
        for (const earlier of ['', 'NotEnoughReplicasAfterAppendException\n'])
          expect(headlineOf(context + earlier + error + users)).toMatch(/ to users-0 were blocked/);
        // A headline has room for two harms, and what still holds comes first.
        expect(headlineOf(context + REJECTION + error + users)).toMatch(
          / to users-0 were blocked|^1 partition is under-replicated, and 1 partition rejected/,
        );
        expect(headlineOf(context + error + PRODUCER + users + orders)).toMatch(
          /to users-0 and others were blocked|reject.* to users-0 were blocked/,
        );
      }
    });

    test.each([
      'rdkafka#producer-1 delivery failed: NAME [17]:',
      'could not write records to NAME-17:',
      'failed for partition NAME-17:',
      'lost NAME[17]@unset',
      'lost NAME [17]:',
    ])('but no partition that only an error has, as in %s', (words) => {
      const error = line(
        0,
        `${words.replace('NAME', 'shard')} Broker: Not enough in-sync replicas`,
      );
      for (const text of [context + error, error + PRODUCER + context]) {
        const { headline, cause, present } = storyIn(readEvidence(text));
        expect([headline, cause?.text, present].join(' ')).not.toContain('shard');
      }
    });
  });

  describe.each(['t', 'orders'])('of %s, after t-0 was below its minimum', (topic) => {
    const blocking =
      recovery + `${stamp(2 * HOUR_S)}\n` + described('1,2,3', 't') + described('1,2,3', 'orders');
    const errorAt = (second: number) =>
      PRODUCER.replace(stamp(0), stamp(second)).replace('orders', topic);

    test.each([[[-80]], [[-HOUR_S]], [[HOUR_S]], [[-80, HOUR_S]], [[-HOUR_S, -80]]])(
      'unless that accounts for the errors at %j s',
      (seconds) => {
        const { headline, cause } = storyIn(readEvidence(seconds.map(errorAt).join('') + blocking));
        const other = seconds.find((second) => topic !== 't' || second !== -80);
        expect(headline).toMatch(/^1 partition rejected acks=all writes for 30/);
        expect(/ to (\S+) were blocked \(seen at (.*)\)/.exec(headline)?.slice(1)).toEqual(
          other === undefined ? undefined : [`${topic}-0`, stamp(other).slice(0, 16)],
        );
        expect(cause?.text.includes(`${topic}-0 may have another cause`)).toBe(
          seconds.some((second) => second !== -80),
        );
      },
    );
  });

  test('with the first partition that an output has', () => {
    expect(headlineOf(PRODUCER.replace('orders', 'shard') + PRODUCER + orders)).toMatch(
      /^Writes with acks=all to orders-0 were blocked/,
    );
  });

  test('without a name, where only the error has the partition', () => {
    const { headline, cause } = storyIn(
      readEvidence(recovery + PRODUCER.replace(stamp(0), stamp(HOUR_S))),
    );
    expect(headline).toMatch(/ome writes with acks=all were blocked \(seen at 2025-01-01 13:00\)/);
    expect(cause?.text).toMatch(/ Some blocked writes may have another cause\.$/);
  });

  test('and an answer takes a guessed partition only if an output has it', () => {
    const error = (name: string) =>
      line(0, `lost ${name} [0]: Broker: Not enough in-sync replicas`);
    const { cluster, history } = storyIn(readEvidence(error('message') + error('orders') + orders));
    expect(answersIn(cluster, history).map(({ partitions }) => partitions)).toEqual([['orders-0']]);
  });

  test('as possible, and after every other harm, where no error has a partition', () => {
    const mention = 'NotEnoughReplicasException\n';
    expect(headlineOf(output(0, '1,2,3') + mention)).toBe(
      'Writes with acks=all may have been blocked',
    );
    expect(headlineOf(recovery + mention)).toBe(headlineOf(recovery));
  });
});
