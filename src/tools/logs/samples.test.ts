import { describe, expect, test } from 'vitest';
import { readEvidence } from './read-evidence';
import {
  expectedOfSample,
  filesOfSample,
  inExpectedShape,
  SAMPLE_NAMES,
} from './testing/sample-files';

const clusters = SAMPLE_NAMES.filter((name) => name.startsWith('clusters'));

test('finds the samples', () => {
  expect([SAMPLE_NAMES.length, clusters.length]).toEqual([27, 3]);
});

test.each(SAMPLE_NAMES)('%s gives its expected states', (name) => {
  expect(inExpectedShape(readEvidence(filesOfSample(name)))).toEqual(expectedOfSample(name));
});

describe.each(clusters)('the *.log files of %s', (name) => {
  const logs = filesOfSample(name).filter((file) => file.name.endsWith('.log'));
  const expected = expectedOfSample(name);
  // No broker was up to log the ISR of the leaderless state.
  for (const state of expected.partitions.flatMap(({ states }) => states)) {
    if (state.leader === -1) state.isr = null;
  }

  test('give the same states alone, in either order', () => {
    expect(inExpectedShape(readEvidence(logs))).toEqual(expected);
    expect(inExpectedShape(readEvidence(logs.toReversed()))).toEqual(expected);
  });

  test('have no gap and no contradiction', () => {
    const kinds = readEvidence(logs).partitions.flatMap(({ facts }) =>
      facts.map(({ kind }) => kind),
    );
    expect(kinds).not.toContain('gap');
    expect(kinds).not.toContain('contradiction');
  });
});
