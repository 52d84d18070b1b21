import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { defined } from '#sim/core/testing/defined';
import { openTrackOf } from '#sim/engine/track-handle';
import { kafka } from '#sim/models/kafka/model';
import { caseCount, SEED } from '#testing/random-cases';
import { readEvidence } from '../read-evidence';
import { filesOfSample, SAMPLE_NAMES } from '../testing/sample-files';
import { updated } from '../testing/short-states';
import { goalOf } from './goal';
import { changesOf, expectToPassThrough, reproduced } from './testing/runs';

describe.each([
  ['the whole folder', ''],
  ['the logs alone', '.log'],
])('a recorded cluster, from %s', (_, ending) => {
  it.each([
    ['lag-shrink', 'alterPartition alterPartition'],
    ['leader-crash', 'fenced:isr alterPartition preferredElection:preferred'],
    ['elr-election', 'shutdown shutdown fenced:nobody unfenced:elr alterPartition alterPartition'],
  ])('%s has its states, its causes and nothing else', (name, causes) => {
    const files = filesOfSample(`clusters/${name}`).filter((file) => file.name.endsWith(ending));
    const evidence = readEvidence(files);
    const partition = defined(evidence.partitions.find(({ topic }) => topic === 't'));
    const run = reproduced(goalOf(partition, evidence));
    expectToPassThrough(run, partition.states);
    const changes = changesOf(run).map(({ cause, election }) =>
      election ? `${cause}:${election}` : cause,
    );
    expect(changes.join(' ')).toBe(causes);
    expect(run.config.minInsyncReplicas).toBe(2);
  });
});

it('minutes below the minimum ISR make writes fail, which a lower minimum lets through', () => {
  const evidence = readEvidence(
    [
      'Topic: t PartitionCount: 1 ReplicationFactor: 2 Configs: min.insync.replicas=2',
      `[2025-03-04 10:00:00,000] INFO ${updated(1, '1,2', 1)}`,
      `[2025-03-04 10:01:00,000] INFO ${updated(1, '1', 2)}`,
      `[2025-03-04 10:06:00,000] INFO ${updated(1, '1,2', 3)}`,
    ].join('\n'),
  );
  const { config, commands } = reproduced(goalOf(defined(evidence.partitions[0]), evidence));
  const failed = (minInsyncReplicas: number): number => {
    const track = openTrackOf(kafka, { ...config, minInsyncReplicas });
    for (const command of commands) track.perform(command);
    return defined(track.end.view.clients).scoreboard.failed;
  };
  expect(failed(2)).toBeGreaterThan(0);
  expect(failed(1)).toBe(0);
});

const anyPaste = fc.noBias(
  fc.constantFrom(...SAMPLE_NAMES.filter((name) => name.startsWith('pasted'))),
);

it.each(await fc.sample(anyPaste, { seed: SEED, numRuns: caseCount(4) }))(
  '%s reproduces, without its names',
  (name) => {
    const evidence = readEvidence(filesOfSample(name));
    for (const partition of evidence.partitions) {
      const goal = goalOf(partition, evidence);
      const run = reproduced(goal);
      expectToPassThrough(run, partition.states);
      expect(JSON.stringify([goal, run])).not.toContain(`"${partition.topic}`);
    }
  },
);
