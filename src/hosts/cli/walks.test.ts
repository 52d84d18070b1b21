import { expect, test } from 'vitest';
import { main } from './walks';

async function walks(line: string) {
  const lines: unknown[] = [];
  const errors: string[] = [];
  const code = await main(line.split(' '), {
    log: (text: string) => lines.push(JSON.parse(text)),
    error: (text: string) => errors.push(text),
  });
  return { code, lines, errors };
}

test.each([
  ['maximalIsr maximal', 'maximal is none of'],
  ['--walks 10,000', '--walks: “10,000” is not a whole number'],
  ['--seeds 0', '--seeds: 0 is less than 1'],
  ['--first x', '--first: “x”'],
  ['--seed 1', "Unknown option '--seed'"],
])('“%s” is refused before any walk', async (line, reason) => {
  expect(await walks(line)).toEqual({
    code: 2,
    lines: [],
    errors: [expect.stringContaining(reason)],
  });
});

test('a find is printed shrunk, and a search without one fails and says so', async () => {
  const seed = 'maximalIsr --first 10 --seeds 1';
  expect(await walks(seed)).toMatchObject({
    code: 0,
    lines: [{ walks: 2, length: 3 }],
    errors: [],
  });
  expect(await walks(`${seed} --walks 1`)).toMatchObject({
    code: 1,
    lines: [{ walks: null }],
    errors: ['maximalIsr: no walk broke quorumSuperset'],
  });
});

test('with --partitions, the failure is found in a cluster with topics', async () => {
  expect(await walks('strictMinIsr --seeds 1 --partitions')).toMatchObject({
    code: 0,
    lines: [{ config: { kafka: { topics: [{ name: 'a' }, { name: 'b' }] } } }],
  });
});
