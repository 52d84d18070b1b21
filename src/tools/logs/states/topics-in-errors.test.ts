/** An error that names a partition suggests that its topic existed, so an output without that topic may be incomplete. */
import { describe, expect, test } from 'vitest';
import { Cluster } from '../cluster/cluster';
import { surveyOf } from '../cluster/survey';
import type { Evidence } from '../evidence';
import { adviceOn, safeToRestart } from '../explain/restart';
import { readIncident, writeIncident } from '../incident/incident-file';
import { readEvidence } from '../read-evidence';
import { INCIDENTS, recordedIncident } from '../testing/oracle/recorded';
import { described } from '../testing/short-states';

const error = (name: string, partition: string) =>
  `[2025-01-01 10:00:00,000] WARN [Producer clientId=shop] Got error produce response with correlation id 7 on topic-partition ${partition}, retrying (9 attempts left). Error: ${name} (org.apache.kafka.clients.producer.internals.Sender)\n`;
const withOutput = (log: string) =>
  readEvidence([
    { name: 'producer.log', text: log },
    { name: 'describe.txt', text: `2025-01-01 11:00:00\n${described('1,2,3', 'orders')}` },
  ]);
const advice = (evidence: Evidence) =>
  adviceOn(new Cluster(surveyOf(evidence.partitions, evidence).layout, evidence));

describe.each([
  'NOT_ENOUGH_REPLICAS',
  'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
  'NOT_LEADER_OR_FOLLOWER',
  'REQUEST_TIMED_OUT',
  'UNKNOWN_PRODUCER_ID',
])('%s', (name) => {
  const many = Array.from({ length: 150 }, (_, at) => error(name, `orders-${at}`)).join('');

  test('allows a yes if a later output has its topic', () => {
    expect(safeToRestart(advice(withOutput(error(name, 'orders-0'))))).toEqual([1, 2, 3]);
  });

  test('rules out a yes otherwise, after any number of errors and in a shared incident', () => {
    for (const before of ['', many]) {
      const evidence = withOutput(before + error(name, 'pay-outs-0'));
      expect(advice(evidence)?.doubts).toEqual([
        expect.stringContaining(`describes. See line ${before ? 151 : 1} of “producer.log”.`),
      ]);
      const text = writeIncident(evidence.partitions, evidence);
      expect(text).not.toContain('pay-outs');
      for (const each of [evidence, readIncident({ text, name: null })])
        expect(safeToRestart(advice(each))).toEqual([]);
    }
  });
});

test('each missing topic has a line of its own', () => {
  const log = ['a-0', 'a-1', 'b-0'].map((each) => error('NOT_ENOUGH_REPLICAS', each)).join('');
  expect(advice(withOutput(log))?.doubts.map((each) => /line (\d)/.exec(each)?.[1])).toEqual([
    '1',
    '3',
  ]);
});

test('the last error of a long log counts', () => {
  const log = error('NOT_ENOUGH_REPLICAS', 'orders-0').repeat(30_000);
  expect(advice(withOutput(log + error('NOT_ENOUGH_REPLICAS', 'payments-0')))?.doubts).toEqual([
    expect.stringContaining('See line 30001 '),
  ]);
});

test.each([
  ['UNKNOWN_TOPIC_OR_PARTITION', 'typo-0'],
  ['NOT_LEADER_OR_FOLLOWER', '__cluster_metadata-0'],
])('%s for %s does not prove that a topic is missing', (name, partition) => {
  expect(safeToRestart(advice(withOutput(error(name, partition))))).toEqual([1, 2, 3]);
});

test('a guessed partition does not prove that a topic is missing', () => {
  const line = '2025-01-01 10:00:00 ERROR Lost message [17]: Broker: Not enough in-sync replicas\n';
  expect(safeToRestart(advice(withOutput(line)))).toEqual([1, 2, 3]);
});

test.each([
  ['09:50', []],
  ['10:10', [1, 2, 3]],
])('a deletion at %s explains the missing topic only after its last error', (clock, safe) => {
  const deletion = `[2025-01-01 ${clock}:00,000] INFO [QuorumController id=9] Replayed RemoveTopicRecord for topic old with ID hdJyYkwmRjaqsbTzd2Q0NA. (org.apache.kafka.controller.ReplicationControlManager)\n`;
  const log = error('NOT_ENOUGH_REPLICAS', 'old-0');
  expect(safeToRestart(advice(withOutput(log.replace('10:00', '09:00') + deletion + log)))).toEqual(
    safe,
  );
});

test.each(INCIDENTS)('no topic is missing from the recording of %s', (name) => {
  const { doubts } = readEvidence(recordedIncident(name).files);
  expect(doubts.map(({ kind }) => kind)).not.toContain('missingTopics');
});
