import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { caseCount } from '#testing/random-cases';
import { placeReplicas } from './placer';

const brokersIn = (racks: readonly (string | undefined)[]) =>
  racks.map((rack, index) => ({ brokerId: index + 1, rack }));
const countsOf = (ids: readonly (number | undefined)[], brokers: number) =>
  Array.from({ length: brokers }, (_, index) => ids.filter((id) => id === index + 1).length);
const anySeed = fc.nat(1_000_000);
const anySize = fc
  .integer({ min: 1, max: 6 })
  .chain((brokers) => fc.tuple(fc.constant(brokers), fc.integer({ min: 1, max: brokers })));

test('MP-1: without racks, leaders are balanced, and so are replicas after whole rounds', async () => {
  const property = fc.property(
    anySize,
    fc.integer({ min: 1, max: 12 }),
    anySeed,
    ([size, replicationFactor], partitions, seed) => {
      const brokers = brokersIn(Array<undefined>(size).fill(undefined));
      const lists = placeReplicas({ brokers, partitions, replicationFactor, seed });
      expect(lists.map((list) => new Set(list).size)).toEqual(
        Array<number>(partitions).fill(replicationFactor),
      );
      const leaders = countsOf(
        lists.map(([leader]) => leader),
        size,
      );
      expect(Math.max(...leaders) - Math.min(...leaders)).toBeLessThanOrEqual(1);
      if (partitions % size === 0) expect(new Set(countsOf(lists.flat(), size)).size).toBe(1);
    },
  );
  await fc.assert(property, { numRuns: caseCount(300) });
});

test('MP-1: a topic starts at any broker, and moves one step along the ring', () => {
  const brokers = brokersIn([undefined, undefined, undefined]);
  const placed = (seed: number) =>
    placeReplicas({ brokers, partitions: 2, replicationFactor: 2, seed }).join(' ');
  expect(new Set(Array.from({ length: 40 }, (_, seed) => placed(seed)))).toEqual(
    new Set(['1,2 2,3', '2,3 3,1', '3,1 1,2']),
  );
});

test('MP-2: each partition covers as many racks as it can', async () => {
  const anyRacks = fc.array(fc.constantFrom('a', 'b', 'c'), { minLength: 3, maxLength: 6 });
  const property = fc.property(
    anyRacks,
    fc.integer({ min: 1, max: 3 }),
    anySeed,
    (racks, replicationFactor, seed) => {
      const brokers = brokersIn(racks);
      for (const list of placeReplicas({ brokers, partitions: 12, replicationFactor, seed })) {
        expect(new Set(list).size).toBe(replicationFactor);
        expect(new Set(list.map((id) => racks[id - 1])).size).toBe(
          Math.min(replicationFactor, new Set(racks).size),
        );
      }
    },
  );
  await fc.assert(property, { numRuns: caseCount(300) });
});

test('MP-2: two brokers that share a rack hold half of the partitions each', () => {
  const brokers = brokersIn(['a', 'b', 'c', 'a']);
  const lists = placeReplicas({ brokers, partitions: 12, replicationFactor: 3, seed: 7 });
  expect(countsOf(lists.flat(), 4)).toEqual([6, 12, 12, 6]);
});
