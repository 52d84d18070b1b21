import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { defined } from '#sim/core/testing/defined';
import { kafkaDefaults } from '#sim/models/kafka/defaults';
import { kafkaDefinition } from '#sim/models/kafka/definition';
import { caseCount } from '#testing/random-cases';
import { rulesOf } from '#sim/models/kafka/versions';
import { whatIf } from '../cluster/what-if';
import type { Brokers } from '../evidence';
import { partitionName } from '../explain/partition';
import { clusterOf } from '../testing/cluster-of';
import { topicText } from '../testing/cluster-text';
import { sampleRun } from './sample';
import {
  conditionsOf,
  EFFECTS,
  effectsBetween,
  expectToAgree,
  partitionsIn,
  type ModelPartition,
} from './testing/sample-replay';
import { Trial } from './trial';

const BROKERS = [1, 2, 3, 4];
const LAG_MS = 2_000;
/** Enough for a controlled shutdown, and too short for any follower to fall behind. */
const STOP_MS = 1_200;

const topic = fc.constantFrom(1, 2, 2, 3, 3, 3).chain((length) =>
  fc.record({
    minInsyncReplicas: fc.constantFrom(1, 2, 2, 3),
    replicas: fc.array(fc.shuffledSubarray(BROKERS, { minLength: length, maxLength: length }), {
      minLength: 1,
      maxLength: 2,
    }),
  }),
);
const broker = fc.constantFrom(...BROKERS);
const fault = fc.oneof(
  // The followers at these positions fall behind the leader of a partition.
  {
    weight: 3,
    arbitrary: fc.record({ partition: fc.nat(5), lagging: fc.subarray([0, 1], { minLength: 1 }) }),
  },
  { weight: 2, arbitrary: fc.record({ down: broker }) },
  // The broker is in the ISRs again afterwards, but does not lead.
  { weight: 1, arbitrary: fc.record({ restarted: broker }) },
);
const scenario = fc.record({
  topics: fc.array(topic, { minLength: 2, maxLength: 3 }),
  hasElr: fc.constantFrom(true, true, true, false),
  faults: fc.array(fault, { maxLength: 3 }),
  stopped: fc.shuffledSubarray(BROKERS, { minLength: 1, maxLength: 3 }),
});
type Scenario = typeof scenario extends fc.Arbitrary<infer Value> ? Value : never;

/** Broker 1 is the only ISR member of the first partition, and broker 2 is in its ELR. */
const withElr = (faults: Scenario['faults'], stopped: number[], others = [2, 3]): Scenario => ({
  topics: [
    { minInsyncReplicas: 3, replicas: [[1, 2]] },
    { minInsyncReplicas: 1, replicas: [others] },
  ],
  hasElr: true,
  faults,
  stopped,
});
const LAGGING = [{ partition: 0, lagging: [0] }];
/** Cases that a few random runs may miss. */
const RARE = [
  withElr(LAGGING, [1]),
  withElr(LAGGING, [1, 2]),
  withElr(LAGGING, [1], [3, 4]),
  withElr([{ down: 2 }], [1]),
];

function bringAbout({ topics, hasElr, faults }: Scenario): Trial {
  const trial = Trial.open({
    ...kafkaDefinition.defaultConfig,
    brokers: BROKERS,
    replicaLagTimeMaxMs: LAG_MS,
    kafka: {
      ...kafkaDefaults(BROKERS),
      topics: topics.map((setup, index) => ({ name: `real${index}`, ...setup })),
      behaviour: rulesOf(hasElr ? '4.4' : '4.0'),
      brokerHeartbeatIntervalMs: 400,
      brokerSessionTimeoutMs: 1_600,
      replicaFetchBackoffMs: 200,
      startMs: 100,
    },
  });
  for (const each of faults) {
    if ('lagging' in each) {
      const partitions = partitionsIn(trial.state);
      const { leader, isr } = defined(partitions[each.partition % partitions.length]);
      if (leader === null) continue;
      const followers = isr.filter((member) => member !== leader);
      for (const from of each.lagging.flatMap((position) => followers[position] ?? []))
        trial.give({ type: 'setLink', from, to: leader, state: 'held' });
    } else {
      const node = 'down' in each ? each.down : each.restarted;
      shutDown(trial, [node]);
      if ('restarted' in each) trial.give({ type: 'start', node });
    }
    // After a write, every follower that cannot fetch falls behind.
    for (const { topic: index, number } of trial.state.layout.partitions)
      trial.give({
        type: 'produce',
        acks: '1',
        values: ['x'],
        topic: `real${index}`,
        partition: number,
      });
    trial.wait(2 * LAG_MS);
  }
  return trial;
}

/** Returns those that were running. */
function shutDown(trial: Trial, brokers: Brokers): Brokers {
  const running = brokers.filter((id) => trial.broker(id).process === 'running');
  for (const id of running) trial.give({ type: 'shutdown', broker: id });
  trial.wait(STOP_MS);
  expect(running.filter((id) => trial.broker(id).process !== 'stopped')).toEqual([]);
  return running;
}

function described({ state }: Trial, hasElr: boolean): string {
  const partitions = partitionsIn(state);
  return state.layout.topics
    .map(({ name, config, partitions: indexes }) => {
      const rows = indexes.map((index) => defined(partitions[index]));
      const printed = rows.map((row) => ({ ...row, elr: hasElr ? row.elr : null }));
      return topicText(name, config.minInsyncReplicas, printed);
    })
    .join('');
}

function countsIn(partitions: readonly ModelPartition[], stopped: Brokers) {
  const all = partitions.map((partition) => conditionsOf(partition, stopped));
  return {
    offline: all.filter(({ offline }) => offline).length,
    belowMinIsr: all.filter(({ belowMinIsr }) => belowMinIsr).length,
    underReplicated: all.filter(({ underReplicated }) => underReplicated).length,
  };
}

/** Runs a property, which notes the cases that it meets. Each of the `expected` cases must occur. */
async function check(
  numRuns: number,
  expected: readonly string[],
  property: (given: Scenario, note: (cases: Record<string, boolean>) => void) => void,
): Promise<void> {
  const seen = new Set<string>();
  const note = (cases: Record<string, boolean>): void => {
    for (const [name, occurs] of Object.entries(cases)) if (occurs) seen.add(name);
  };
  await fc.assert(
    fc.property(scenario, (given) => {
      property(given, note);
    }),
    {
      numRuns: RARE.length + numRuns,
      examples: RARE.map((given) => [given]),
      plugins: [fc.unbiased()],
    },
  );
  expect(expected.filter((name) => !seen.has(name))).toEqual([]);
}

test('the what-if agrees with the model', async () => {
  const cases = [
    ...EFFECTS,
    ...['safe', 'offlineBefore', 'belowBefore', 'oneReplica', 'minimumAboveReplicas'],
    ...['lastMemberListed', 'elrElection', 'elrMemberDown', 'elrMemberStopped', 'elrMemberIdle'],
  ];
  await check(caseCount(60), cases, (given, note) => {
    const trial = bringAbout(given);
    const before = partitionsIn(trial.state);
    const result = whatIf(clusterOf(described(trial, given.hasElr)), given.stopped);

    // The what-if is about the stop alone, so no follower may catch up with a new leader.
    for (const from of BROKERS)
      for (const to of BROKERS)
        if (from !== to) trial.give({ type: 'setLink', from, to, state: 'held' });
    const stopped = shutDown(trial, given.stopped);

    const serving = before.flatMap(({ leader, isr }) => (leader === null ? [] : isr));
    let hasElrElection = false;
    const after = partitionsIn(trial.state).map((end, index) => {
      const { leader, isr, elr, replicas, minIsr } = defined(before[index]);
      const losesIsr = leader !== null && isr.every((id) => stopped.includes(id));
      const isElected = losesIsr && end.leader !== null;
      // Describe output does not show that a broker runs unless it is in an ISR.
      const isIdle = isElected && !elr.some((id) => serving.includes(id) && !stopped.includes(id));
      hasElrElection ||= isElected && !isIdle;
      note({
        offlineBefore: leader === null,
        oneReplica: losesIsr && replicas.length === 1,
        minimumAboveReplicas: minIsr > replicas.length && end.isr.length < isr.length,
        lastMemberListed: losesIsr && end.leader === null && end.isr.length === 1,
        elrMemberDown: losesIsr && !isElected && elr.some((id) => !stopped.includes(id)),
        elrMemberStopped: losesIsr && !isElected && elr.some((id) => stopped.includes(id)),
        elrMemberIdle: isIdle,
      });
      return isIdle ? { ...end, leader: null, isr: [] } : end;
    });

    expect(result.before).toEqual(countsIn(before, []));
    expect(result.after).toEqual(countsIn(after, stopped));
    const effects = after.map((end, index) => effectsBetween(defined(before[index]), end, stopped));
    for (const effect of EFFECTS) {
      const names = trial.state.layout.partitions
        .filter((_, index) => effects[index]?.includes(effect))
        .map(({ name }) => name);
      expect(result.affected[effect].map(partitionName), effect).toEqual(names);
      note({ [effect]: names.length > 0 });
    }
    const isHarmed = effects.flat().some((each) => each === 'offline' || each === 'belowMinIsr');
    expect(result.fromElr.length > 0).toBe(hasElrElection);
    expect(result.safe).toBe(isHarmed ? false : result.fromElr.length > 0 ? null : true);
    note({
      safe: result.safe === true && stopped.length > 0,
      belowBefore: result.before.belowMinIsr > 0,
      elrElection: hasElrElection,
    });
  });
});

test('a sample gives each of its partitions the outcome that the what-if predicts', async () => {
  const cases = [...EFFECTS, 'unaffected', 'reassign', 'setLink', 'alreadyDown', 'elrElection'];
  await check(caseCount(20), cases, (given, note) => {
    const cluster = clusterOf(described(bringAbout(given), given.hasElr));
    const sample = sampleRun(cluster, given.stopped, new Map());
    if (sample === null) return;
    const { before, after } = expectToAgree(sample, cluster, given.stopped);
    for (const { effects } of sample.partitions)
      for (const effect of effects.length === 0 ? ['unaffected'] : effects)
        note({ [effect]: true });
    for (const { type } of sample.commands) note({ [type]: true });
    note({
      alreadyDown: sample.alreadyDown.length > 0,
      elrElection: after.some(({ leader }, index) => before[index]?.elr.includes(leader ?? -1)),
    });
  });
});
