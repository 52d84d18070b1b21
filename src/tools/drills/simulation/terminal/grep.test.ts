import { spawnSync } from 'node:child_process';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { caseCount } from '#testing/random-cases';
import { grep } from './grep';
import type { Host } from './program';
import { runLine } from './shell';

const LINES = [
  'Topic: orders\tConfigs: min.insync.replicas=2',
  '\tLeader: 1\tReplicas: 1,3\tIsr: 1,3',
  '\tLeader: 13\tReplicas: 13,2\tIsr: 13',
  '\tLeader: none\tIsr: ',
  '{"replicas":[1,3]} (1|3)+ 1$ ^1 1? \\',
];
const host = { files: new Map([['plan', LINES.join('\n')]]) } as Host;
const ATOMS = [
  ...String.raw`1 3 , isr . \. [13] [^1] []1] [\] [[:digit:]] \s \w \[ (1|3) \(1\|3\)`.split(' '),
  'Leader: ',
];
const REPEATS = ['', '', '', ...String.raw`* + \+ ? \? {2} {,2} \{1,2\}`.split(' ')];
const piece = fc.oneof(
  { weight: 4, arbitrary: fc.tuple(fc.constantFrom(...ATOMS), fc.constantFrom(...REPEATS)) },
  fc.constantFrom(['^1'], ['3$'], ['1$'], ['1|n'], [String.raw`3\|n`], [String.raw`1\b`]),
);

test('prints what GNU grep prints', async () => {
  expect(String(spawnSync('grep', ['--version']).stdout)).toContain('(GNU grep)');
  await fc.assert(
    fc.property(
      fc.array(piece, { minLength: 1, maxLength: 3 }),
      fc.subarray(['-E', '-F'], { maxLength: 1 }),
      fc.subarray(['-c', '-i', '-v']),
      (pieces, syntax, flags) => {
        const args = [...syntax, ...flags, pieces.flat().join('')];
        const { stdout } = spawnSync('grep', args, { input: LINES.join('\n'), encoding: 'utf8' });
        expect(grep(args, host, true)(LINES)).toEqual(stdout.split('\n').slice(0, -1));
      },
    ),
    { numRuns: caseCount(40) },
  );
});

test('gets the words that a shell would pass to it', () => {
  const parts = ['a', ...String.raw`\. \\ \" \| \$ \s`.split(' ')];
  const words = parts.flatMap((one) =>
    parts.flatMap((other) => ['', "'", '"'].map((quote) => `${quote}${one}${other}${quote}`)),
  );
  const { stdout } = spawnSync('sh', ['-c', `printf '%s ' ${words.join(' ')}`], {
    encoding: 'utf8',
  });
  expect(runLine(`echo -n ${words.join(' ')}`, host)).toEqual([stdout.trimEnd()]);
});

test('reads a file, with several flags in one word', () => {
  expect(grep(['-ciE', 'leader: (1|none)', 'plan'], host, false)([])).toEqual(['3']);
});

test('finishes a pattern that a backtracking engine would not', () => {
  expect(grep(['-E', '(a+)+b'], host, true)(['a'.repeat(200)])).toEqual([]);
});
