import { expect, test } from 'vitest';
import { readEvidence } from '../read-evidence';
import { on } from '../testing/short-states';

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
