// What the model cannot show: evidence that is incomplete. reproduce/what-if.property.test.ts compares with the model.
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { defined } from '#sim/core/testing/defined';
import { caseCount } from '#testing/random-cases';
import { partitionName } from '../explain/partition';
import { adviceOn, ANSWER_TONES, safeToRestart } from '../explain/restart';
import { anyOutputs, clusterOf } from '../testing/cluster-of';
import { topicText, type Row } from '../testing/cluster-text';
import { at, leads, updated } from '../testing/short-states';
import { restartPlan } from './restart-plan';
import { describePlan } from './story/plan';
import { describeStop } from './story/stop';
import { answerOf, whatIf } from './what-if';

const numRuns = caseCount(100);

const t = (minIsr: number | null, ...rows: Row[]) => topicText('t', minIsr, rows);
const three = (...isr: number[]): Row => ({ replicas: [1, 2, 3], isr });
const HEALTHY = three(1, 2, 3);
const INCOMPLETE = t(2, HEALTHY).replace('PartitionCount: 1', 'PartitionCount: 2');
const DATED = `2025-03-04 10:00:00\n${t(2, HEALTHY)}`;
const FENCED = at(5, '[QuorumController id=9] Fencing broker 3 because its session has timed out.');
const LOG = at(1, leads(1, 0, 0, '1,2,3'));
const STATIC_MINIMUM = 'min.insync.replicas=2\n';
/** Broker 2 is in the ELR, and the second row shows that it runs. */
const WITH_ELR = t(2, { ...three(1), elr: [2] }, { replicas: [2, 3, 4] });

test.each<[string, string[], number[], boolean | null]>([
  ['a complete output', [t(2, HEALTHY)], [1], true],
  ['a complete output', [t(2, HEALTHY)], [1, 2], false],
  ['a missing row', [INCOMPLETE], [1], null],
  ['a missing row', [INCOMPLETE], [9], null],
  ['a missing row', [INCOMPLETE], [1, 2], false],
  ['a later fencing', [DATED, FENCED], [1], null],
  ['a smaller ISR in a later log', [DATED, at(1, updated(1, '1,2', 4))], [1], null],
  ['an impossible row', [t(1, { ...three(1, 2), leader: 3 })], [1], null],
  ['logs only', [LOG], [1], null],
  ['logs only', [LOG], [1, 2, 3], null],
  ['no input', [''], [1], null],
  ['an unknown minimum', [t(null, HEALTHY)], [1], null],
  ['an unknown minimum', [t(null, HEALTHY)], [1, 2, 3], false],
  [
    'an unknown minimum elsewhere',
    [t(2, HEALTHY) + topicText('u', null, [{ replicas: [4, 5] }])],
    [1],
    true,
  ],
  ['a minimum that the topic may override', [t(null, HEALTHY), STATIC_MINIMUM], [1], null],
  ['a minimum that the topic may override', [t(null, HEALTHY), STATIC_MINIMUM], [1, 2], false],
  ['outputs that disagree', [t(2, HEALTHY), t(2, three(1, 2))], [1], null],
  ['outputs that disagree', [t(2, HEALTHY), t(2, three(1, 2))], [3], true],
  ['outputs that disagree', [t(2, HEALTHY), t(2, three(1, 2))], [1, 2], false],
  ['two outputs at the minimum', [t(2, three(1, 2)), t(2, three(1, 3))], [2], null],
  ['two outputs at the minimum', [t(2, three(1, 2)), t(2, three(1, 3))], [3], null],
  ['a running ELR member', [WITH_ELR], [1], null],
  ['an ELR member in no ISR', [t(2, { ...three(1), elr: [2] })], [1], false],
  [
    'an ELR member in a failed directory',
    [WITH_ELR.replace('Elr: 2', 'Offline: 2\tElr: 2')],
    [1],
    false,
  ],
])('with %s, safety (case %#)', (_, texts, stopped, safe) => {
  expect(whatIf(clusterOf(...texts), stopped).safe).toBe(safe);
});

test('the counts follow the worse of two outputs, in either order', () => {
  const texts = [t(2, HEALTHY), t(2, three(1, 2))];
  for (const ordered of [texts, texts.toReversed()]) {
    expect(whatIf(clusterOf(...ordered), [1])).toMatchObject({
      before: { offline: 0, belowMinIsr: 0, underReplicated: 1 },
      after: { offline: 0, belowMinIsr: 1, underReplicated: 1 },
    });
  }
});

test('names the smallest ISR that an unproven minimum must allow', () => {
  const cluster = clusterOf(t(null, HEALTHY, { replicas: [3, 4, 5], isr: [3, 4] }));
  const smallest = [[1], [3], [5]].map((stopped) => whatIf(cluster, stopped).smallestUnprovenIsr);
  expect(smallest).toEqual([2, 1, null]);
});

test('names the partitions in trouble that need a stopped broker', () => {
  const cluster = clusterOf(
    t(2, three(1), three(), three(1, 2), { replicas: [4, 5, 6], isr: [4] }),
  );
  expect(whatIf(cluster, [3]).needing.map(partitionName)).toEqual(['t-0', 't-1']);
});

test('a broker that the restart advice approves is safe to stop, in every output', async () => {
  let approved = 0;
  await fc.assert(
    fc.property(anyOutputs, (texts) => {
      const cluster = clusterOf(...texts);
      const all = [cluster, ...texts.map((text) => clusterOf(text))];
      for (const broker of safeToRestart(adviceOn(cluster))) {
        approved += 1;
        for (const each of all) expect(whatIf(each, [broker]).safe).toBe(true);
      }
    }),
    { numRuns },
  );
  expect(approved).toBeGreaterThan(numRuns / 2);
});

test('the advice, the what-if and the plan agree on every broker', async () => {
  const seen = new Set<string>();
  const WARNING = 'the restart plan warns';
  const extra = fc.constantFrom('', '', '', STATIC_MINIMUM, WITH_ELR, INCOMPLETE, FENCED);
  await fc.assert(
    fc.property(anyOutputs, extra, (texts, more) => {
      const cluster = clusterOf(...texts, ...(more === '' ? [] : [more]));
      const advice = defined(adviceOn(cluster));
      const plan = restartPlan(cluster, new Map());
      for (const { brokers, tone, answer, reason } of advice.rows) {
        for (const broker of brokers) {
          const stop = whatIf(cluster, [broker]);
          const { verdict, reasons } = describeStop(cluster, stop);
          const isPlanned = plan.batches.flat().includes(broker);
          const isWarned = isPlanned && verdict !== 'safe';
          seen.add(isWarned ? 'warned' : verdict);
          expect({
            yes: [answer.startsWith('Yes'), safeToRestart(advice).includes(broker)],
            no: answer === 'No',
            tone: tone === 'neutral' ? 'good' : tone,
            isPlanned,
            warns: [reason.includes(WARNING), reasons.join().includes(WARNING)],
          }).toEqual({
            yes: [verdict === 'safe', verdict === 'safe'],
            no: stop.safe === false,
            tone: ANSWER_TONES[verdict],
            isPlanned: verdict === 'safe' || isWarned,
            warns: [isWarned, isWarned],
          });
          expect(plan.unprotected).toEqual(expect.arrayContaining([...stop.unavoidable]));
        }
      }
    }),
    { numRuns },
  );
  expect([...seen].sort().join()).toBe('blocksWrites,needed,offline,safe,unknown,warned');
});

test('two replicas with a minimum of 2 are not safe in any answer, and the plan warns', () => {
  const cluster = clusterOf(t(2, { replicas: [1, 2] }));
  expect(adviceOn(cluster)?.rows).toMatchObject([{ brokers: [1, 2], answer: 'No' }]);
  expect(answerOf(whatIf(cluster, [1]))).toBe('blocksWrites');
  expect(whatIf(cluster, [1, 2]).unavoidable).toEqual([]);
  expect(describePlan(cluster, restartPlan(cluster, new Map()), new Map()).summary).toBe(
    '2 brokers can be restarted in 2 batches, but that is not safe for 1 partition with no replica to spare.',
  );
});
