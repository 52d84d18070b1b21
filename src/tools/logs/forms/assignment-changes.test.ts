import { expect, test } from 'vitest';
import { readEvidence } from '../read-evidence';
import { at } from '../testing/short-states';

test.each([
  ['a.b', 'a.b'],
  ['a.', 'a.'],
  ['a.b. (isr: [1] -> [1, 2])', 'a.b'],
  ['a.. (replicas: [1] -> [1, 2])', 'a.'],
  ['a. ()', 'a'],
])('“for topic %s” names the topic %s', (ending, topic) => {
  const record = 'PartitionChangeRecord(partitionId=0, removingReplicas=[], addingReplicas=[2])';
  const line = at(1, `Replayed partition assignment change ${record} for topic ${ending}`);
  expect(readEvidence(line).statelessPartitions).toMatchObject([{ topic }]);
});
