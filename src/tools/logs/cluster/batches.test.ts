import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { caseCount } from '#testing/random-cases';
import { placeReplicas } from '#sim/models/kafka/topics/placer';
import type { Brokers } from '../evidence';
import { placedTopics, zonesOf, type ClusterShape } from '../testing/cluster-text';
import { fewBatches, type Group } from './batches';

const ascending = (ids: Iterable<number>) => [...ids].sort((one, other) => one - other);
const pairs = (...lists: Brokers[]) => lists.map((members) => ({ members, limit: 1 }));

function respects(groups: readonly Group[], batchOf: (broker: number) => unknown): boolean {
  return groups.every(({ members, limit }) =>
    members.every((one) => members.filter((id) => batchOf(id) === batchOf(one)).length <= limit),
  );
}

/** The number of batches, which must be valid. */
function countFor(brokers: Brokers, groups: readonly Group[]): number {
  const batches = fewBatches(brokers, groups);
  const batchOf = new Map(batches.flatMap((ids, batch) => ids.map((id) => [id, batch])));
  expect(ascending(batches.flat())).toEqual(brokers);
  expect(respects(groups, (id) => batchOf.get(id))).toBe(true);
  return batches.length;
}

function groupsOf(lists: readonly Brokers[], minIsr: number): readonly Group[] {
  return lists.map((replicas) => ({
    members: ascending(replicas),
    limit: replicas.length - minIsr,
    replicas,
  }));
}

function layoutOf(shape: ClusterShape) {
  const groups = groupsOf([...placedTopics(shape)].flat(), shape.minIsr ?? 2);
  const zones = zonesOf(shape);
  return { brokers: ascending(zones.keys()), groups, zones };
}

test('batches are ascending, ordered by their first id, and ignore other members', () => {
  const groups = [...pairs([5, 30], [30, 7], [7, 1000, 99]), { members: [5, 7, 99], limit: 2 }];
  expect(fewBatches([5, 7, 30, 1000], groups)).toEqual([
    [5, 7],
    [30, 1000],
  ]);
  expect(fewBatches([], groups)).toEqual([]);
  expect(fewBatches([1, 2], [])).toEqual([[1, 2]]);
});

test.each([
  ['are valid and as few', true, [[1], [2, 3]]],
  ['are more', false, [[1], [2], [3]]],
  ['exceed a limit', false, [[1, 2], [3]]],
  ['leave a broker out', false, [[1], [2]]],
])('preferred batches that %s are used: %s', (_, isUsed, preferred) => {
  const own = [[1, 3], [2]];
  expect(fewBatches([1, 2, 3], pairs([1, 2]), preferred)).toEqual(isUsed ? preferred : own);
});

test('a few brokers get the fewest batches possible', async () => {
  const brokers = [0, 1, 2, 3, 4, 5];
  const group = fc.record({
    members: fc.subarray(brokers, { minLength: 2, maxLength: 4 }),
    limit: fc.constantFrom(1, 1, 2, 3),
  });
  const isPossible = (groups: readonly Group[], count: number): boolean =>
    Array.from({ length: count ** (brokers.length - 1) }).some((_, digits) =>
      respects(groups, (id) => Math.floor(digits / count ** id) % count),
    );
  await fc.assert(
    fc.property(fc.array(group, { maxLength: 10 }), (groups) => {
      expect(isPossible(groups, countFor(brokers, groups) - 1)).toBe(false);
    }),
    { numRuns: caseCount(30) },
  );
});

test('rack-aware placement over three zones needs at most three batches', async () => {
  const layout = fc.record({
    sizes: fc.array(fc.integer({ min: 2, max: 40 }), { minLength: 3, maxLength: 3 }),
    replication: fc.constantFrom([2, 1], [2, 1], [3, 2], [3, 2], [3, 1], [4, 2], [5, 3], [6, 4]),
    partitionsPerBroker: fc.constantFrom(0.5, 1, 1.5, 2.5, 3, 10),
    partitionsPerTopic: fc.constantFrom(1, 3, 12, 50),
    placement: fc.constantFrom('striped', 'adminUtils'),
    seed: fc.nat(),
  });
  await fc.assert(
    fc.property(layout, ({ sizes, replication, partitionsPerBroker, ...rest }) => {
      const [replicationFactor, minIsr] = replication;
      const length = sizes.reduce((sum, size) => sum + size);
      const { brokers, groups, zones } = layoutOf({
        ...rest,
        brokers: Array.from({ length }, (_, index) => 1001 + index ** 2),
        zones: sizes,
        partitions: Math.ceil(length * partitionsPerBroker),
        replicationFactor,
        minIsr,
      });
      // AdminUtils may put all further replicas into one zone.
      fc.pre(respects(groups, (id) => zones.get(id)));
      expect(countFor(brokers, groups)).toBeLessThanOrEqual(3);
    }),
    { numRuns: caseCount(10), plugins: [fc.unbiased()] },
  );
});

test.each<[string, Partial<ClusterShape>]>([
  [
    'too few pairs to force a choice',
    { partitions: 520, partitionsPerTopic: 100, replicationFactor: 2, minIsr: 1, seed: 3 },
  ],
  ['two replicas in each zone', { partitions: 400, replicationFactor: 6, minIsr: 4 }],
  [
    'five replicas from AdminUtils',
    {
      partitions: 267,
      replicationFactor: 5,
      minIsr: 3,
      placement: 'adminUtils',
      partitionsPerTopic: 50,
      seed: 464_454,
    },
  ],
])('200 brokers with %s need three batches', (_, shape) => {
  const { brokers, groups } = layoutOf({
    brokers: 200,
    zones: 3,
    partitions: 0,
    partitionsPerTopic: 1,
    ...shape,
  });
  expect(countFor(brokers, groups)).toBe(3);
});

test('the zones of the model’s own placer are found', () => {
  const racks = 'abacbaabcaabacabbaca';
  const brokers = Array.from(racks, (rack, index) => ({ brokerId: 7 * index, rack }));
  const lists = [1, 2, 3, 4].flatMap((topic) =>
    placeReplicas({ brokers, partitions: 30, replicationFactor: 3, seed: topic }),
  );
  const ids = brokers.map(({ brokerId }) => brokerId);
  expect(fewBatches(ids, groupsOf(lists, 2))).toEqual(
    ['a', 'b', 'c'].map((rack) => ids.filter((_, index) => racks[index] === rack)),
  );
});

test('a search that runs out of work ends with valid batches, and always the same', () => {
  const { brokers, groups } = layoutOf({
    brokers: 24,
    zones: 1,
    partitions: 900,
    minIsr: 1,
    placement: 'random',
  });
  expect(countFor(brokers, groups)).toBeLessThan(10);
  expect(fewBatches(brokers, groups)).toEqual(fewBatches(brokers, groups));
});
