import { expect, test } from 'vitest';
import { readEvidence } from '../../read-evidence';
import { expectedOfSample, filesOfSample, inExpectedShape } from '../../testing/sample-files';
import { recordedFiles } from '../../testing/recorded-cluster';
import { storyIn } from '../../testing/story-of';
import { EXAMPLE as CLUSTER_EXAMPLE } from './cluster-example';
import { EXAMPLE } from './example';

const RECORDING = 'clusters/elr-election';
const excerpts = EXAMPLE.flatMap((input) => ('text' in input ? input : []));

test.each(excerpts)('every line of $name is in the recording', ({ name, text }) => {
  const recorded = filesOfSample(RECORDING)
    .find((file) => file.name === name)
    ?.text.split('\n');
  expect(text.split('\n').filter((line) => recorded?.includes(line) !== true)).toEqual([]);
});

test('the excerpt proves the same states as the recording', () => {
  expect(inExpectedShape(readEvidence(excerpts))).toEqual(expectedOfSample(RECORDING));
});

test('the excerpt of the cluster has only recorded lines, and tells the same story', () => {
  const cluster = CLUSTER_EXAMPLE.flatMap((input) => ('text' in input ? input : []));
  const recorded = recordedFiles(/./).flatMap(({ text }) => text.split('\n'));
  const lines = cluster.flatMap(({ text }) => text.split('\n'));
  expect(lines.filter((line) => !recorded.includes(line))).toEqual(['2026-12-26 06:18:00']);
  const [excerpt, whole] = [cluster, recordedFiles(/gz$/)].map((files) =>
    storyIn(readEvidence(files)),
  );
  expect(excerpt?.history.episodes.map(({ counts }) => counts)).toEqual(
    whole?.history.episodes
      .filter(({ kind }) => kind !== 'outage' && kind !== 'rejectedWrite')
      .map(({ counts }) => counts),
  );
  expect(excerpt?.cluster.isInDoubt).toBe(false);
});
