import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { defined } from '#sim/core/testing/defined';
import { openTrackOf } from '#sim/engine/track-handle';
import { readAs } from '#documents/files/read-file';
import { kafka } from '#sim/models/kafka/model';
import { caseCount } from '#testing/random-cases';
import { newestFormat } from '#documents/migrations/versions';
import type { Goal, Target } from './goal';
import { reproduce } from './reproduce';
import { anyGoal } from './testing/any-goal';
import { changesOf, expectToPassThrough, reproduced, sequenceOf, states } from './testing/runs';
import { verify } from './verify';

function goal(text: string, more: Partial<Goal> = {}): Goal {
  return { replicas: [1, 2, 3], states: states(text), lagTimeMs: 4_000, ...more };
}

it.each([
  ['a shrink', '1@0{1,2,3} 1@1{1,2}', 'Kafka 2.7'],
  ['a reassignment', '1@0{1,2,3} 1@1{1,2,4}', 'Kafka 4.4'],
])('%s that begins a leader epoch, as in %s, is run as %s', (_, text, version) => {
  const last = defined(states(text).at(-1)).isr ?? [];
  const wanted = withLast(goal(text), { replicas: last.length === 3 ? last : null });
  expect(reproduced(wanted).assumed).toContain(version);
});

it('in KRaft 3.5, a shrink that begins a leader epoch is a follower that lags', () => {
  const run = reproduced(goal('1@0{1,2,3} 1@1{1,2}', { version: '3.5' }));
  expect(changesOf(run)).toMatchObject([{ cause: 'alterPartition', after: { leaderEpoch: 1 } }]);
});

it('in Kafka 3.5, a shrink within a leader epoch is run as with ZooKeeper', () => {
  const run = reproduced(goal('1@0{1,2,3} 1@0{1,2}', { version: '3.5' }));
  expect(changesOf(run)).toMatchObject([{ cause: 'alterPartition', after: { leaderEpoch: 0 } }]);
});

function withLast(base: Goal, more: Partial<Target>): Goal {
  return { ...base, states: base.states.with(-1, { ...defined(base.states.at(-1)), ...more }) };
}

describe('a sequence that the model can follow step by step', () => {
  it.each([
    ['two followers leave at once', '1{1,2,3} 1{1} 1{1,3} 1{1,2,3}'],
    ['leadership moves away and back', '1{1,2,3} 2{2,3} 2{1,2,3} 1{1,2,3}'],
    ['the last member fails and returns', '1{1,2,3} 1{1} -1{} 1{1} 1{1,2}'],
    ['the last member stays in the ISR', '1{1,2,3} 2{2,3} 2{2} -1{2} 2{2}'],
    ['another replica ends the outage', '1{1,2,3} 1{1} -1{} 3{3} 3{1,3}'],
  ])('has no other state: %s', (_, text) => {
    expect(sequenceOf(reproduced(goal(text)))).toBe(text);
  });

  it('keeps broker ids, replica order and known settings', () => {
    const run = reproduced({
      replicas: [1001, 0, 7],
      states: states('1001{0,7,1001} 1001{0,1001} 1001{1001}'),
      minIsr: { value: 3, certain: true },
      uncleanElection: { value: true, certain: true },
      lagTimeMs: 10_000,
    });
    expect(run.config).toMatchObject({
      brokers: [0, 7, 1001],
      minInsyncReplicas: 3,
      replicaLagTimeMaxMs: 10_000,
      kafka: { replicas: [1001, 0, 7], uncleanLeaderElection: true },
    });
    expect(run.assumed).toEqual(['Kafka 4.4', 'acks=all']);
    expect(sequenceOf(run)).toBe('1001{0,7,1001} 1001{0,1001} 1001{1001}');
  });

  it('chooses the replica order that explains the elections', () => {
    const text = '3{1,2,3} 2{1,2} 2{1,2,3} 3{1,2,3}';
    const run = reproduced(goal(text, { replicas: null }));
    expect(run.config.kafka?.replicas).toEqual([3, 2, 1]);
    expect(sequenceOf(run)).toBe(text);
  });

  it('follows long flapping', () => {
    const text = Array<string>(25).fill('1{1,2,3} 1{1,2}').join(' ');
    expect(sequenceOf(reproduced(goal(text)))).toBe(text);
  });

  it('begins a new leader epoch under the same leader, as older controllers do', () => {
    const run = reproduced(goal('1@4{1,2,3} 1@5{1,2}'));
    expect(changesOf(run).map(({ after }) => after.leaderEpoch)).toEqual([1]);
  });
});

describe('causes', () => {
  it.each([
    ['lag', 'alterPartition'],
    ['fenced', 'fenced'],
    ['shutdown', 'shutdown'],
  ] as const)('a departure by %s is one in the run', (departure, cause) => {
    const run = reproduced(withLast(goal('1{1,2,3} 1{1,2}'), { departures: { 3: departure } }));
    expect(changesOf(run).map((change) => change.cause)).toEqual([cause]);
  });

  it.each([
    [true, 'unclean'],
    [false, 'elr'],
  ])('an election with unclean=%s is %s', (unclean, election) => {
    const base = goal('1{1,2,3} 1{1} 3{3}', { minIsr: { value: 2, certain: true } });
    const run = reproduced(withLast(base, { unclean, followsDirectly: true }));
    expect(changesOf(run).at(-1)?.election).toBe(election);
    expect(sequenceOf(run)).toBe('1{1,2,3} 1{1} 3{3}');
  });

  it('invents no unclean election between two snapshots', () => {
    const run = reproduced(goal('1{1,2,3} 1{1} 3{3}', { minIsr: { value: 1, certain: true } }));
    expect(sequenceOf(run)).toBe('1{1,2,3} 1{1} 1{1,3} 3{3}');
  });
});

it.each([
  ['1@0{1,2,3}', '1@0', true],
  ['1@0{1,2,3} 2@1{2,3} 2@1{1,2,3}', '2@1', false],
])('in minutes of flapping after %s, led by %s, leaders rebalance: %s', (start, leader, isOn) => {
  const text = start + ` ${leader}{1,2} ${leader}{1,2,3}`.repeat(8);
  const run = reproduced(goal(text, { lagTimeMs: 30_000 }));
  expect(sequenceOf(run)).toBe(text.replaceAll(/@\d/g, ''));
  expect(run.config.kafka?.autoLeaderRebalance).toBe(isOn);
  expect(run.assumed.includes('auto.leader.rebalance.enable=false')).toBe(!isOn);
});

describe('what the run adds is counted', () => {
  it('the way to a first state that is degraded, and brokers that join one by one', () => {
    const run = reproduced(goal('3{3} 3{1,2,3}'));
    expect(run.matches.map(({ statesBefore }) => statesBefore)).toEqual([2, 1]);
  });

  it('a winner out of replica order needs states in between, or else a reordering', () => {
    const snapshots = goal('1{1,2,3} 3{2,3}');
    expect(reproduced(snapshots)).toMatchObject({
      reorderings: 0,
      matches: [{ statesBefore: 0 }, { statesBefore: 2 }],
    });
    const exact = reproduced(withLast(snapshots, { followsDirectly: true }));
    expect(exact.reorderings).toBe(1);
    expect(sequenceOf(exact)).toBe('1{1,2,3} 3{2,3}');
    expect(changesOf(exact).at(-1)?.after.replicas).toEqual([1, 2, 3]);
  });
});

describe('when no history is found', () => {
  it.each([
    ['a leader outside its ISR', '1{1,2,3} 1{1,2} 3{1,2}'],
    ['two leaders in one epoch', '1@5{1,2,3} 1@5{1,2} 2@5{2}'],
    ['no leader although two replicas are in sync', '1{1,2,3} 1{1,2} -1{1,2}'],
  ])('the change is named, and the part before it is kept: %s', (_, text) => {
    const { obstacle, run } = reproduce(goal(text));
    expect(obstacle).toEqual({ kind: 'noHistory', state: 2 });
    expect(sequenceOf(defined(run))).toBe('1{1,2,3} 1{1,2}');
  });

  it('too many brokers and impossible settings are told apart', () => {
    const seven = goal('1{1}', { replicas: [1, 2, 3, 4, 5, 6, 7] });
    expect(reproduce(seven).obstacle).toEqual({ kind: 'tooManyBrokers', brokers: 7 });
    expect(reproduce(goal('1{1}', { lagTimeMs: 0 })).obstacle).toEqual({ kind: 'settings' });
  });
});

it('the replay rejects a state that the run does not show', () => {
  const run = reproduced(goal('1{1,2,3} 1{1,2}'));
  const expectedStates = (text: string) =>
    states(text).map((target, partitionEpoch) => ({ target, partitionEpoch }));
  expect(verify(run, expectedStates('1{1,2,3} 1{1,2}'))).toHaveLength(2);
  expect(verify(run, expectedStates('1{1,2,3} 1{1,3}'))).toHaveLength(1);
  expect(verify({ ...run, commands: [] }, expectedStates('1{1,2,3} 1{1,2}'))).toHaveLength(1);
});

it('the run has writes, so that another setting has another outcome', () => {
  const { config, commands } = reproduced(goal('1{1,2,3} 1{1}'));
  const acknowledged = (minInsyncReplicas: number): number => {
    const track = openTrackOf(kafka, { ...config, minInsyncReplicas });
    for (const command of commands) track.perform(command);
    return defined(track.end.view.clients).scoreboard.acknowledged;
  };
  expect(acknowledged(1)).toBeGreaterThan(acknowledged(2));
});

it('any sequence of shrinks, rejoins, failovers and outages gives a valid run file that passes through it', async () => {
  await fc.assert(
    fc.property(fc.noBias(anyGoal), (wanted) => {
      const run = reproduced(wanted);
      const { config, commands } = run;
      const text = JSON.stringify({ format: newestFormat('run'), config, commands });
      expect(readAs('run', { text, name: null })).toMatchObject({ config, commands });
      expectToPassThrough(run, wanted.states);
    }),
    { numRuns: caseCount(2), endOnFailure: true },
  );
});
