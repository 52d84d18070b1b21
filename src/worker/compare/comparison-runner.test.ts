import { describe, expect, test } from 'vitest';
import { differenceSentence } from '#app/inspect/compare/layout/sentence';
import { comparisonHash, sourceOf } from '#app/ui/routes/comparison-route';
import { parseRoute } from '#app/ui/routes/route';
import { modelPairs } from '#content/comparisons/model-pairs';
import { differenceId } from '#content/comparisons/model-differences';
import { scenarioLoaders } from '#content/scenario-loaders';
import { kafkaCluster } from '#sim/models/kafka/scenario-config';
import type { ComparisonSource } from '#analysis/reports/index';
import { openTab } from '../testing/worlds';

const WHICH_ERROR = { kind: 'kips', id: 'which-error' } as const;
const tab = openTab({ loaders: scenarioLoaders });

async function open(source: ComparisonSource, inTab = tab) {
  const { comparison } = await inTab.ask({ type: 'openComparison', source });
  const sentences = comparison.differences.map(({ differences }) =>
    differenceSentence(differences[0], comparison.sides),
  );
  return { ...comparison, sentences };
}

function sourceOfHash(hash: string): ComparisonSource {
  const route = parseRoute(hash);
  const source = route.kind === 'learn' ? sourceOf(route.place) : null;
  if (source === null) throw new Error(`${hash} is not a comparison`);
  return source;
}

describe('the comparisons of the KIP page', () => {
  test('are listed with their texts, those of real clusters first', async () => {
    const { comparisons } = await tab.ask({ type: 'comparisons' });
    expect(comparisons[0]).toMatchObject({ id: 'lost-record', recorded: true, since: '0.11' });
    const recorded = comparisons.map((comparison) => comparison.recorded);
    expect(recorded).toEqual(recorded.toSorted((one, other) => Number(other) - Number(one)));
    expect(Object.keys(comparisons[0] ?? {})).not.toContain('commands');
  });

  test.each([
    ['lost-record', 78, 35],
    ['diverged', 123, 89],
    ['paused-leader', 47, 38],
    ['eligible-leader-replicas', 63, 24],
  ])('keep the positions that links to %s name', async (id, instants, opensAt) => {
    expect(await open({ kind: 'kips', id })).toMatchObject({ instants, opensAt });
  });

  test('open at the first difference, with the frames of both runs', async () => {
    const { opensAt, sentences } = await open(WHICH_ERROR);
    expect(sentences[0]).toMatch(/^The high watermark is 2 in Kafka \S+, but 1 in Kafka \S+\.$/);
    expect(sentences.at(-1)).toMatch(/NOT_ENOUGH_REPLICAS_AFTER_APPEND.*but.*REQUEST_TIMED_OUT/);
    const range = { from: opensAt - 1, to: opensAt + 1, columns: 8 };
    const { instants, frames } = await tab.ask({
      type: 'comparedFrames',
      source: WHICH_ERROR,
      ...range,
    });
    const watermarks = instants.map(({ positions }) =>
      positions.map(
        (position, side) =>
          frames[side]?.find(({ index }) => index === Math.floor(position))?.view.partition
            .highWatermark,
      ),
    );
    expect(watermarks).toEqual([
      [1, 1],
      [2, 1],
    ]);
    expect(instants.every(({ durationMs }) => durationMs > 0)).toBe(true);
  });
});

describe('MiniKafka and Kafka', () => {
  const FIRST_DIFFERENCES = [
    [
      'promotion',
      'failover',
      'Broker 2 truncates its log to offset 1 in MiniKafka, but keeps “b” in Kafka.',
    ],
    [
      'divergent-tail',
      'rejoin',
      'At offset 0, broker 1 has “old” in MiniKafka, but “new” in Kafka.',
    ],
    ['restart', 'restart', 'The high watermark is 0 in MiniKafka, but 2 in Kafka.'],
    [
      'captured-set',
      'shrink',
      'The write of “a” is still waiting in MiniKafka, but is acknowledged in Kafka.',
    ],
    [
      'below-minimum',
      'shrink',
      'The write of “a” fails with NOT_ENOUGH_REPLICAS_AFTER_APPEND in MiniKafka, but is still waiting in Kafka.',
    ],
    [
      'retry',
      'retry',
      'The write of “a” is acknowledged in MiniKafka, but is still waiting in Kafka.',
    ],
    [
      'timeout',
      'wait',
      'The write of “a” is still waiting in MiniKafka, but fails with REQUEST_TIMED_OUT in Kafka.',
    ],
    [
      'minimum-above-replicas',
      'commit',
      'The write of “a” fails with NOT_ENOUGH_REPLICAS in MiniKafka, but is acknowledged in Kafka.',
    ],
    ['lag-by-offsets', 'burst', 'The ISR is {1, 2} in MiniKafka, but {1, 2, 3} in Kafka.'],
    ['watermark-below-minimum', 'write', 'The high watermark is 1 in MiniKafka, but 0 in Kafka.'],
  ] as const;

  test('have an expected first difference for every pair', () => {
    expect(FIRST_DIFFERENCES.map(([id]) => id)).toEqual(
      modelPairs.map(({ difference }) => differenceId(difference)),
    );
  });

  test.each(FIRST_DIFFERENCES)('diverge in %s at the step %s', async (id, label, sentence) => {
    const { sentences, steps, opensAt } = await open({ kind: 'versus', id });
    expect(sentences[0]).toBe(sentence);
    expect(steps.find(({ at }) => at === opensAt)?.label).toBe(label);
  });
});

describe('any run', () => {
  const lesson = {
    runId: 'slow-follower@0',
    kind: 'scenario' as const,
    scenarioId: 'slow-follower',
  };

  test('is compared with another setting by a URL that names the scenario', async () => {
    const hash = comparisonHash(lesson, { replicaLagTimeMaxMs: ' 5000' });
    expect(hash).toBe('#/compare/slow-follower~replicaLagTimeMaxMs=5000');
    const { sides, sentences } = await open(sourceOfHash(hash));
    expect(sides.map(({ name }) => name)).toEqual([
      'replica.lag.time.max.ms=10000',
      'replica.lag.time.max.ms=5000',
    ]);
    expect(sentences[0]).toBe(
      'The ISR is {1, 2, 3} with replica.lag.time.max.ms=10000, but {1, 2} with replica.lag.time.max.ms=5000.',
    );
  });

  test('is compared with another version', async () => {
    const { sentences } = await open(sourceOfHash('#/compare/dead-follower~generation=2.7'));
    expect(sentences[0]).toBe('The leader epoch is 0 in Kafka 4.4, but 1 in Kafka 2.7.');
  });

  test('keeps its settings in another version, and names the defaults that differ', async () => {
    const source = sourceOfHash('#/compare/dead-follower~generation=0.10');
    const { comparison } = await openTab({ loaders: scenarioLoaders }).ask({
      type: 'openComparison',
      source,
    });
    expect(comparison.sides[1].name).toMatch(/same settings/);
    expect(comparison.keptSettings).toMatch(/keeps.*unclean\.leader\.election\.enable=true/);
  });

  test('is compared with a branch that is no longer open, and nothing is stored', async () => {
    const own = openTab({ loaders: scenarioLoaders });
    await own.ask({ type: 'openScenario', scenarioId: 'slow-follower', at: 0 });
    const crashed = await own.ask({
      type: 'perform',
      command: { type: 'crash', node: 1 },
      after: 0,
    });
    await own.ask({
      type: 'perform',
      command: { type: 'advanceClock', ms: 12_000 },
      after: crashed.frame,
    });
    const { run } = await own.ask({ type: 'openScenario', scenarioId: 'slow-follower', at: 0 });
    const { sentences } = await open(sourceOfHash(comparisonHash(run, crashed.run.runId)), own);
    expect(sentences).toContainEqual(
      expect.stringMatching(/^The leader is broker 1 in “.+”, but broker 2 in “.*Branch 1.*”\.$/),
    );
    expect((await own.ask({ type: 'catalogue' })).catalogue.runs).toHaveLength(1);
    expect((await own.ask({ type: 'frames', from: 0, to: 400, columns: 8 })).frames).toHaveLength(
      run.frames,
    );
  });

  test('is compared with another producer setting, with both scoreboards', async () => {
    const own = openTab();
    const producers = [{ client: 'producer', config: { acks: 'all' }, intervalMs: 500 }];
    const config = { ...kafkaCluster(), clients: { producers, consumers: [] } };
    let opened = await own.ask({
      type: 'createRun',
      title: 'Mine',
      modelId: 'kafka',
      config,
      scenarioId: null,
    });
    for (const command of [
      { type: 'disconnect', node: 1 },
      { type: 'advanceClock', ms: 3_000 },
      { type: 'crash', node: 1 },
      { type: 'advanceClock', ms: 15_000 },
    ] as const) {
      opened = await own.ask({ type: 'perform', command, after: opened.run.frames - 1 });
    }
    const { sides, sentences } = await open(
      sourceOfHash(comparisonHash(opened.run, { 'producer.acks': '1' })),
      own,
    );
    expect(sides.map(({ name }) => name)).toEqual(['acks=all', 'acks=1']);
    expect(sides[0].scoreboard?.lost).toBe(0);
    expect(sides[1].scoreboard?.lost).toBeGreaterThan(0);
    expect(sentences[0]).toBe(
      'The number of successful writes is 0 with acks=all, but 1 with acks=1.',
    );
  });

  test.each([
    ['#/kips/nothing', 'There is no comparison “nothing”.'],
    ['#/versus/election', 'There is no comparison “election”.'],
    ['#/compare/run-1~run-2', 'This browser has no run or scenario “run-1”.'],
    ['#/compare/slow-follower~colour=red', 'This run has no setting “colour”.'],
    ['#/compare/slow-follower~producer.acks=1', 'This run has no setting “producer.acks”.'],
    ['#/compare/slow-follower~generation=9', '“9” is not a value of'],
    ['#/compare/slow-follower~minInsyncReplicas=two', 'min.insync.replicas cannot have this value'],
    ['#/compare/slow-follower~minInsyncReplicas=0', 'min.insync.replicas cannot have this value'],
    [
      '#/compare/slow-follower~isr-captured-at-append',
      'A MiniKafka run cannot be aligned with a Kafka run.',
    ],
  ])('explains why %s cannot be opened', async (hash, reason) => {
    const failure = await tab.fail({ type: 'openComparison', source: sourceOfHash(hash) });
    expect(failure).toMatchObject({ kind: 'input', field: 'comparison' });
    expect(failure.reason).toContain(reason);
  });
});

test('the acks of produce commands can be changed, and each side is named after its value', async () => {
  const { sides, differences } = await open(sourceOfHash('#/compare/slow-follower~acks=1'));
  // The scenario writes with both.
  expect(sides.map(({ name }) => name)).toEqual(['acks=all in part of the run', 'acks=1']);
  expect(differences).not.toEqual([]);
});

test('a side never says only that time passes', async () => {
  const source = { kind: 'versus', id: 'promotion' } as const;
  const { instants, frames } = await tab.ask({
    type: 'comparedFrames',
    source,
    from: 0,
    to: 200,
    columns: 8,
  });
  const sides = instants.flatMap(({ positions, headlines }) =>
    positions.map((position, side) => {
      const own = frames[side]?.find(({ index }) => index === Math.floor(position))?.sentence ?? '';
      return { own, shown: headlines[side] ?? own };
    }),
  );
  expect(frames.flat().map(({ event }) => event.type)).toContain('ClockAdvanced');
  expect(sides.filter(({ own, shown }) => `${own} ${shown}`.includes(' pass.'))).toEqual([]);
});
