import { expect, test } from 'vitest';
import { readEvidence } from '../read-evidence';
import { on } from '../testing/short-states';

test('an indented part is joined to a message without a time, and later lines keep their numbers', () => {
  const read = (message: string) =>
    readEvidence(`${on(1, message)}\nFencing bro\nker 3 because its session has timed out.`);
  const wrapped = read('ISR\n    updated to 1,\n    2 and version updated to 5');
  const whole = read('ISR updated to 1,2 and version updated to 5\n\n');
  expect(wrapped.partitions[0]?.states.at(-1)?.isr).toEqual([1, 2]);
  expect(wrapped.damaged).toEqual(whole.damaged);
  expect(wrapped.damaged).toHaveLength(1);
});

test.each(['\tat kafka.Kafka.main(Kafka.scala:1)', '  ID | ISR', '  log.dirs = /d', '  a note'])(
  '%j below the line of another program stays a line of its own',
  (line) => {
    expect(readEvidence(`[2025-03-04 10:15:02] INFO Result:\n${line}\n`).unrecognisedLines).toBe(2);
  },
);

test.each([
  [
    'cutOff',
    '[ReplicaManager broker=2] Error processing append: Number of insync replicas\n for partition t-0',
  ],
  ['cutOff', 'Topic: t Partition: 0 Leader: 101 Replicas: 101,102 Isr: 101,10'],
  ['wrapped', on(1, 'Shrinking ISR from 1,2,3 to 1\n,2 (kafka.cluster.Partition)')],
  ['wrapped', 'Fencing bro\nker 3 because its session has timed out.'],
  [
    'noPartitionNumber',
    'size of the current ISR Set(2) is insufficient to satisfy the min.isr requirement of 2 for partition X',
  ],
  ['noBroker', 'Shutdown broker because all log dirs in /d have failed'],
])('%s: %j', (damage, text) => {
  expect(readEvidence(text)).toMatchObject({ partitions: [], damaged: [{ damage }] });
});
