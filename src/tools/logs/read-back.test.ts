import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { Registration } from '#sim/core/controller-view';
import { defined } from '#sim/core/testing/defined';
import { scenarios } from '#content/catalogue';
import { settingsOf } from '#sim/models/kafka/defaults';
import { anyWalk, walk } from '#sim/models/kafka/testing/walk';
import { caseCount, SEED } from '#testing/random-cases';
import { rulesOf, GENERATIONS } from '#sim/models/kafka/versions';
import type { PartitionState } from './evidence';
import { readEvidence } from './read-evidence';
import { runLog, type RunLog } from '#sim/models/kafka/log-lines/testing/run-log';

const KAFKA_SCENARIOS = scenarios.filter(({ modelId }) => modelId === 'kafka');

function statesIn({ lines }: RunLog): readonly PartitionState[] {
  const { partitions } = readEvidence(lines.map(({ text }) => text).join('\n'));
  expect(partitions).toHaveLength(1);
  return defined(partitions[0]).states;
}

function agrees(read: PartitionState, actual: Registration): boolean {
  return (
    (read.leader === null || read.leader === (actual.leader ?? -1)) &&
    (read.leaderEpoch === null || read.leaderEpoch === actual.leaderEpoch) &&
    (read.isr === null || read.isr.join() === actual.isr.join())
  );
}

/** The first state that was read but that the run does not have at that place in its order. */
function disagreement(log: RunLog, { inOrder = true } = {}): string | null {
  let from = 0;
  for (const state of statesIn(log)) {
    from = log.registrations.findIndex(
      (actual, index) => (!inOrder || index >= from) && agrees(state, actual),
    );
    if (from < 0)
      return `leader ${state.leader}, epoch ${state.leaderEpoch}, ISR ${String(state.isr)}: ${state.lines[0]?.text}`;
  }
  return null;
}

function scenarioLog(id: string): RunLog {
  const { config, steps } = defined(KAFKA_SCENARIOS.find((scenario) => scenario.id === id));
  return runLog(
    config,
    steps.map(({ command }) => command),
  );
}

const anyScenario = fc.noBias(fc.constantFrom(...KAFKA_SCENARIOS.map(({ id }) => id)));
const drawn = await fc.sample(anyScenario, { seed: SEED, numRuns: caseCount(12) });

describe('reading the lines back gives states of the run, in order', () => {
  it.each(drawn)('%s', (id) => {
    const log = scenarioLog(id);
    expect(disagreement(log)).toBeNull();
    // Agreeing is not enough: what the last leader applied must be found.
    const last = log.registrations.findLast(({ partitionEpoch }) =>
      log.appliedByLeader.has(partitionEpoch),
    );
    const found = statesIn(log).filter((state) => state.isr !== null && state.leader !== null);
    expect(found.some((state) => agrees(state, last ?? defined(log.registrations[0])))).toBe(true);
  });

  it.each(GENERATIONS)('random walks through Kafka %s', async (version) => {
    await fc.assert(
      fc.property(anyWalk(30), ({ config: plain, wishes }) => {
        const config = {
          ...plain,
          kafka: { ...settingsOf(plain), behaviour: rulesOf(version) },
        };
        const { commands } = walk(config, wishes, () => false);
        // ZooKeeper-era lines often lack the epochs by which a reader could tell that a slow broker reports an old state.
        const inOrder = Number.parseInt(version) >= 3;
        expect(disagreement(runLog(config, commands), { inOrder })).toBeNull();
      }),
      { numRuns: caseCount(2), endOnFailure: true },
    );
  });
});

it.each([
  ['ISR', 'ISR [2,3]', 'ISR [1,2]'],
  ['leader epoch', 'starts at leader epoch 1', 'starts at leader epoch 7'],
])('a wrong %s in a line is noticed', (_, right, wrong) => {
  const log = scenarioLog('leader-crash');
  const lines = log.lines.map((line) => ({ ...line, text: line.text.replace(right, wrong) }));
  expect(lines).not.toEqual(log.lines);
  expect(disagreement({ ...log, lines })).not.toBeNull();
});
