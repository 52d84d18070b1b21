import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { readEvidence } from '../read-evidence';
import { shortStates } from '../testing/short-states';

const ids = (...brokers: number[]) => brokers.map((id) => ({ id }));
const row = (partition: number, leader: number, ...others: number[]) => ({
  partition,
  leader,
  replicas: ids(1, 2, 3),
  isrs: ids(leader, ...others),
});
const metadata = (topic: string) => ({
  originating_broker: { id: 1, name: 'a:9092/1' },
  query: { topic },
  controllerid: 1,
  brokers: [1, 2, 3].map((id) => ({ id, name: 'a:9092' })),
  topics: [
    { topic: 't', partitions: [row(0, 1, 2, 3), row(1, 2)] },
    { topic: 'u', partitions: [row(0, 3, 1)] },
  ],
});
const KEYS =
  'originating_broker query controllerid brokers topics topic partitions partition leader replicas isrs id name'.split(
    ' ',
  );

test('the order of the keys does not matter', async () => {
  await fc.assert(
    fc.property(
      fc.shuffledSubarray(KEYS, { minLength: KEYS.length }),
      fc.constantFrom(0, 2),
      fc.constantFrom('*', 't'),
      (keys, indent, query) => {
        const { partitions, doubts } = readEvidence(JSON.stringify(metadata(query), keys, indent));
        expect(partitions.map((each) => `${each.topic} ${shortStates(each)}`)).toEqual([
          't 1/?/1,2,3',
          't 2/?/2',
          'u 3/?/1,3',
        ]);
        expect(doubts).toEqual(query === '*' ? [] : [{ kind: 'filtered' }]);
      },
    ),
  );
});

test('sorted output that ends before the name of a topic is in doubt', () => {
  const text = JSON.stringify(metadata('*'), KEYS.toSorted(), 2);
  expect(readEvidence(text.slice(0, text.indexOf('"topic": "u"'))).doubts).not.toEqual([]);
});
