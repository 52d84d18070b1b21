import { expect, test } from 'vitest';
import { readEvidence } from '../../../../evidence/read-evidence';
import {
  expectedOfSample,
  filesOfSample,
  inExpectedShape,
} from '../../../../evidence/testing/sample-files';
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
