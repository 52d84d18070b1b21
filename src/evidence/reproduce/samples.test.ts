import { describe, expect, it, vi } from 'vitest';
import { defined } from '../../core/testing/defined';
import { readEvidence } from '../read-evidence';
import { filesOfSample, SAMPLE_NAMES } from '../testing/sample-files';
import { goalOf } from './goal';
import { changesOf, expectToPassThrough, reproduced } from './testing/runs';

vi.setConfig({ testTimeout: 120_000 });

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

it.each(SAMPLE_NAMES.filter((name) => name.startsWith('pasted')))(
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
