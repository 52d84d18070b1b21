import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { caseCount } from '#testing/random-cases';
import { partitionName } from '../explain/partition';
import { readEvidence } from '../read-evidence';
import { anyOutputs, clusterOf } from '../testing/cluster-of';
import { clusterText, topicText, zonesOf, type Row } from '../testing/cluster-text';
import { SAMPLES } from '../testing/sample-files';
import { at, updated } from '../testing/short-states';
import { storyIn } from '../testing/story-of';
import { brokersByZone, type Zones } from './cluster';
import { restartPlan } from './restart-plan';
import { describePlan } from './story/plan';
import { whatIf } from './what-if';

const numRuns = caseCount(100);

/** Such as `1,4 | 2`, then `3 atMinIsr t-0` for each blocked broker, then `unprotected u-0`. */
function planOf(texts: string[], zones: Zones = new Map()): string[] {
  const { batches, blocked, unprotected } = restartPlan(clusterOf(...texts), zones);
  return [
    ...(batches.length === 0 ? [] : [batches.join(' | ')]),
    ...blocked.map(({ broker, reason, partitions }) =>
      [broker, reason, ...partitions.map(partitionName)].join(' '),
    ),
    ...unprotected.map((partition) => `unprotected ${partitionName(partition)}`),
  ];
}

const t = (minIsr: number | null, ...rows: Row[]) => topicText('t', minIsr, rows);
const u = (minIsr: number | null, ...rows: Row[]) => topicText('u', minIsr, rows);
const three = (...isr: number[]): Row => ({ replicas: [1, 2, 3], isr });
const each = (brokers: number[], rest: string) => brokers.map((broker) => `${broker} ${rest}`);
const HEALTHY = three(1, 2, 3);
const AUDIT = ['unprotected audit-0', 'unprotected audit-1'];

test.each([
  ['1-before', ['1,4 | 2 | 3', ...AUDIT]],
  ['2-broker-down', ['1,4', ...each([2, 3], 'atMinIsr orders-0 orders-2'), ...AUDIT]],
  ['3-broker-back', ['1,4 | 2 | 3', ...AUDIT]],
  ['4-after-election', ['1,4 | 2 | 3', ...AUDIT]],
])('the recorded output %s', (name, plan) => {
  const text = readFileSync(join(SAMPLES, `recorded-cluster/describe-${name}.txt`), 'utf8');
  expect(planOf([text])).toEqual(plan);
});

test.each<[string, string[], string[]]>([
  ['one spare replica', [t(2, HEALTHY)], ['1 | 2 | 3']],
  ['two spare replicas', [t(1, HEALTHY)], ['1,2 | 3']],
  ['an ISR at the minimum', [t(2, three(1, 2))], ['3', ...each([1, 2], 'atMinIsr t-0')]],
  ['an ISR below the minimum', [t(2, three(1))], each([1, 2, 3], 'belowMinIsr t-0')],
  ['no leader', [t(2, three())], each([1, 2, 3], 'offline t-0')],
  [
    'several conditions',
    [t(2, three(1, 2), { replicas: [2, 3, 4], isr: [2] }, { replicas: [4, 5, 6], isr: [] })],
    ['1 atMinIsr t-0', ...each([2, 3], 'belowMinIsr t-1'), ...each([4, 5, 6], 'offline t-2')],
  ],
  ['as many replicas as the minimum', [t(3, HEALTHY)], ['1,2 | 3', 'unprotected t-0']],
  ['fewer replicas than the minimum', [t(3, { replicas: [1, 2] })], ['1 | 2', 'unprotected t-0']],
  [
    'two missing replicas, and the last one in sync',
    [t(3, three(1))],
    ['2,3 | 1', 'unprotected t-0'],
  ],
  ['an unprotected partition without a leader', [t(3, three())], ['1,2,3', 'unprotected t-0']],
  [
    'one replica and no known minimum',
    [t(2, HEALTHY) + u(null, { replicas: [4] })],
    ['1,4 | 2 | 3', 'unprotected u-0'],
  ],
  [
    'an unknown minimum',
    [t(2, three(1, 2)) + u(null, { replicas: [4, 5] })],
    ['3', ...each([1, 2], 'atMinIsr t-0'), ...each([4, 5], 'unprovenMinIsr u-0')],
  ],
  [
    'a minimum that the topic may override',
    [t(null, three(1, 2)), 'min.insync.replicas=3\n'],
    each([1, 2, 3], 'unprovenMinIsr t-0'),
  ],
  ['no leader and an unknown minimum', [t(null, three())], each([1, 2, 3], 'offline t-0')],
  [
    'a missing row',
    [t(2, three(1, 2)).replace('PartitionCount: 1', 'PartitionCount: 2')],
    [...each([1, 2], 'atMinIsr t-0'), '3 inDoubt'],
  ],
  [
    'logs only',
    [at(1, updated(1, '1,2', 4)), 'Topic: t\tPartitionCount: 1\tConfigs: min.insync.replicas=2\n'],
    each([1, 2], 'inDoubt'),
  ],
  [
    'a smaller ISR that only a log shows',
    [`2025-03-04 10:00:00\n${t(2, HEALTHY)}`, at(1, updated(1, '1,2', 4))],
    each([1, 2, 3], 'inDoubt'),
  ],
  [
    'an impossible row',
    [t(2, { ...three(1, 2), leader: 3 })],
    [...each([1, 2], 'atMinIsr t-0'), '3 inDoubt'],
  ],
  [
    'outputs that disagree on who is at the minimum',
    [t(2, three(1, 2)), t(2, three(1, 3))],
    each([1, 2, 3], 'atMinIsr t-0'),
  ],
  [
    'outputs that disagree on the replicas',
    [t(1, { replicas: [1, 2] }), t(1, { replicas: [1, 3] })],
    ['1 | 2,3'],
  ],
  [
    'outputs of which only one leaves a partition unprotected',
    [t(2, { replicas: [1, 2] }), t(2, HEALTHY)],
    ['3', ...each([1, 2], 'atMinIsr t-0')],
  ],
])('%s', (_, texts, plan) => {
  expect(planOf(texts)).toEqual(plan);
});

test('zones are the batches unless they are unsafe or more', () => {
  const text = t(2, HEALTHY) + u(1, { replicas: [4] });
  const under = (names: string) =>
    planOf([text], new Map(Array.from(names, (name, index) => [index + 1, name])))[0];
  expect(['cbaa', 'aabc', 'abcd', 'abc'].map(under)).toEqual([
    '1 | 2 | 3,4',
    '1,4 | 2 | 3',
    '1,4 | 2 | 3',
    '1,4 | 2 | 3',
  ]);
});

test('finds the zones of a rack-aware cluster without being given them', () => {
  const shape = { brokers: 30, zones: [12, 10, 8], partitions: 600 };
  const cluster = clusterOf(clusterText(shape));
  const zones = [...brokersByZone(cluster.brokers, zonesOf(shape)).values()];
  expect(new Set(restartPlan(cluster, new Map()).batches)).toEqual(new Set(zones));
});

test('every broker is in the plan once, and a batch harms only unprotected partitions in any output', async () => {
  let sharedBatches = 0;
  await fc.assert(
    fc.property(anyOutputs, (texts) => {
      const cluster = clusterOf(...texts);
      const { batches, blocked, unprotected } = restartPlan(cluster, new Map());
      const planned = [...batches.flat(), ...blocked.map(({ broker }) => broker)];
      expect(planned.sort((one, other) => one - other)).toEqual(cluster.brokers);
      const excused = unprotected.map(partitionName);
      for (const output of texts.map((text) => clusterOf(text))) {
        for (const batch of batches) {
          const { affected, needing } = whatIf(output, batch);
          const harmed = [...affected.offline, ...affected.belowMinIsr, ...needing];
          expect(excused).toEqual(expect.arrayContaining(harmed.map(partitionName)));
          expect(affected.offline.filter(({ isr }) => isr?.length !== 1)).toEqual([]);
          if (batch.length > 1) sharedBatches += 1;
        }
      }
    }),
    { numRuns },
  );
  expect(sharedBatches).toBeGreaterThan(numRuns / 10);
});

test('batches are safe both during a reassignment and after it', () => {
  const text = t(2, { replicas: [1, 2, 4, 3], isr: [1, 2, 3] }).replace(
    /Isr: 1,2,3/,
    '$&\tAdding Replicas: 4\tRemoving Replicas: 3',
  );
  expect(planOf([text])).toEqual(['1 | 2 | 3,4']);
  const cluster = clusterOf(text);
  const { caveats } = describePlan(cluster, restartPlan(cluster, new Map()), new Map());
  expect(caveats[0]).toContain('A reassignment of t-0 is running');
  expect(caveats[1]).toContain('covers only the topic “t”');
  const { headline, findings } = storyIn(readEvidence(text));
  expect([headline, findings[0]?.title]).toEqual(Array(2).fill('1 partition is being reassigned'));
});

test('the missing one of two replicas is restarted before the other, and apart from it', () => {
  expect(planOf([t(2, { replicas: [1, 2], isr: [1] })])).toEqual(['2 | 1', 'unprotected t-0']);
});

test('a blocked broker that may be down is told apart from those that are running', () => {
  const cluster = clusterOf(t(2, { replicas: [1, 2, 3], isr: [1] }, { replicas: [1, 2] }));
  const { blocked } = describePlan(cluster, restartPlan(cluster, new Map()), new Map());
  expect(blocked).toEqual([
    expect.stringMatching(/^Brokers 1, 2 and 3: .* Broker 3 is not in sync .* started first\.$/),
  ]);
});

test('a broker in a batch that may be down is to be started first', () => {
  const cluster = clusterOf(t(1, { replicas: [1, 2, 3], isr: [1, 2] }));
  const { caveats } = describePlan(cluster, restartPlan(cluster, new Map()), new Map());
  expect(caveats).toContainEqual(expect.stringMatching(/^Broker 3 is not in sync .* first\.$/));
});

test('during a reassignment, the wait between batches reads whole ISRs', () => {
  const waitIn = (output: string) => {
    const cluster = clusterOf(output);
    return describePlan(cluster, restartPlan(cluster, new Map()), new Map()).between;
  };
  const output = t(2, { replicas: [4, 5, 6, 1, 2, 3] });
  expect(waitIn(output)?.steps[0]?.command).toContain('--under-replicated-partitions');
  const moving = waitIn(
    output.replace(
      /Isr: [\d,]+/,
      'Isr: 1,2,3,4,5\tAdding Replicas: 4,5,6\tRemoving Replicas: 1,2,3',
    ),
  );
  expect(moving?.text).toContain('under “Replicas” has it under “Isr” too');
  expect(moving?.steps[0]?.command).toMatch(/--describe$/);
});

test('a plan from an output that shows no reassignment says that it assumes none', () => {
  const cluster = clusterOf(t(2, { replicas: [4, 5, 6, 1, 2, 3], isr: [1, 2, 3, 4, 5] }));
  const { caveats } = describePlan(cluster, restartPlan(cluster, new Map()), new Map());
  expect(caveats).toContainEqual(
    expect.stringMatching(/does not always show a reassignment.*--list$/),
  );
});

test('whenever any reassignment ends, each batch leaves the minimum in sync, or the plan warns', async () => {
  const ids = [1, 2, 3, 4, 5, 6];
  const some = fc.subarray(ids, { minLength: 1 });
  const without = (all: number[], others: readonly number[]) =>
    all.filter((id) => !others.includes(id));
  const seen = { checked: 0, warned: 0, onlyRemoving: 0 };
  await fc.assert(
    fc.property(
      some,
      some,
      fc.subarray(ids),
      fc.integer({ min: 1, max: 3 }),
      (from, to, lagging, minIsr) => {
        const [adding, removing] = [without(to, from), without(from, to)];
        const replicas = [...to, ...removing];
        const isr = without(replicas, lagging);
        fc.pre(isr.length > 0 && adding.length + removing.length > 0);
        const cluster = clusterOf(
          t(minIsr, { replicas, isr }).replace(
            /Isr: [\d,]+/,
            `$&\tAdding Replicas: ${adding.join()}\tRemoving Replicas: ${removing.join()}`,
          ),
        );
        const plan = restartPlan(cluster, new Map());
        expect(cluster.layout.reassignments).toHaveLength(1);
        if (adding.length === 0) seen.onlyRemoving += 1;
        const warnings = describePlan(cluster, plan, new Map()).warnings.join();
        if (warnings !== '') seen.warned += 1;
        if (/no leader|offline/.test(warnings)) return;
        const least = warnings.includes('reject acks=all writes') ? 1 : minIsr;
        // Any of the lagging replicas may catch up. Up to Kafka 3.7, the end waits only for the new ones.
        for (let mask = 0; mask < 2 ** lagging.length; mask += 1) {
          const ended = without(
            to,
            lagging.filter((_, bit) => mask & (1 << bit)),
          );
          if (ended.length === 0 || without(adding, ended).length > 0) continue;
          for (const batch of plan.batches) {
            expect(without(ended, batch).length).toBeGreaterThanOrEqual(least);
            seen.checked += 1;
          }
        }
      },
    ),
    { numRuns: 3 * numRuns },
  );
  expect(Math.min(...Object.values(seen))).toBeGreaterThan(10);
});
