/** Combines each harm with each event, at several times and on several brokers. */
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
const storyOf = (...texts: string[]) =>
  storyIn(readEvidence(texts.map((text, index) => ({ name: `${index}.log`, text }))));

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
  test.each([
    ['a rejection', [REJECTION, output(100, '1,2,3')]],
    ['a producer’s error', [PRODUCER, output(100, '1,2,3')]],
    ['a blocked partition', [output(-100, '1,2,3'), output(0, '1')]],
    ['a leader’s shrink', [recovery]],
  ])('is listed with its line, and never tied to %s', (_name, harm) => {
    for (const second of [-HOUR_S, -90, -10, 0, 600])
      for (const broker of [2, 3, 5]) {
        const own = storyOf(event(second, broker), ...harm).history.episodes.find(
          ({ lines }) => lines[0]?.file === '0.log',
        );
        expect(own).toMatchObject({ time: NOON + 1000 * second, brokers: [broker] });
        expect(new Set(Object.values(own?.counts ?? {}))).toEqual(new Set([0]));
      }
  });

  test.each(['1', '1,2', '1,2,3'])(
    'that is over does not change the next step for ISR %s',
    (isr) => {
      const { next } = storyOf(output(0, isr));
      expect(JSON.stringify(next)).not.toContain('kafka-topics');
      expect(storyOf(event(-HOUR_S, 1), output(0, isr)).next).toMatchObject({
        text: next.text,
        step: next.step && { command: next.step.command },
      });
    },
  );
});

test('the next step asks for a dated output until the present is known', () => {
  for (const texts of [[recovery], [line(0, updated(1, '1,2,3', 6)), described('1,2,3')]])
    expect(storyOf(...texts).next.step?.command).toMatch(/^date .*--describe$/);
});

test('logs alone do not end well if a producer is rejected', () => {
  expect(storyIn(readEvidence(recovery)).present).toMatch(/^The logs end with no partition/);
  for (const topic of ['t', 'orders'])
    expect(storyIn(readEvidence(recovery + PRODUCER.replace('orders', topic))).present).toMatch(
      /unknown/,
    );
});

describe('the totals name blocked writes', () => {
  const AFTER_APPEND = PRODUCER.replace('NOT_ENOUGH_REPLICAS', '$&_AFTER_APPEND');
  const contexts = {
    'an earlier recovery': recovery,
    'an earlier output': output(-100, '1,2,3'),
    'a later output': output(100, '1,2,3'),
    'an under-replicated partition': output(100, '1,2'),
    'a blocked partition': output(100, '1'),
    ...Object.fromEntries(Object.entries(EVENTS).map(([name, event]) => [name, event(-10, 3)])),
  };
  const headlineOf = (text: string) => {
    const { headline, harms } = storyOf(text);
    return [headline, ...harms].join('. ');
  };
  const orders = output(100, '1,2,3');
  const users = output(100, '1,2,3').replaceAll('orders', 'users');

  describe.each(Object.entries(contexts))('beside %s', (_, context) => {
    test('whichever error names another partition', () => {
      for (const error of [PRODUCER, AFTER_APPEND].map((each) => each.replace('orders', 'users'))) {
        for (const earlier of ['', 'NotEnoughReplicasAfterAppendException\n'])
          expect(headlineOf(context + earlier + error + users)).toMatch(/ to users-0 were blocked/);
        expect(headlineOf(context + REJECTION + error + users)).toMatch(
          / to \S+ and others were blocked/,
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
        expect(headlineOf(text)).not.toContain('shard');
      }
    });
  });

  test('with the first partition that an output has', () => {
    expect(headlineOf(PRODUCER.replace('orders', 'shard') + PRODUCER + orders)).toMatch(
      /^Writes with acks=all to orders-0 were blocked/,
    );
  });

  test('without a name, where only the error has the partition', () => {
    const headline = headlineOf(recovery + PRODUCER.replace(stamp(0), stamp(HOUR_S)));
    expect(headline).toMatch(/ome writes with acks=all were blocked \(seen at 2025-01-01 13:00\)/);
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
    expect(storyOf(recovery + mention).headline).toBe(storyOf(recovery).headline);
  });
});
