import { expect, it } from 'vitest';
import { main } from '#hosts/cli/oracle';

it('reproduces all recordings of MiniKafka, line by line', () => {
  const lines: string[] = [];
  const code = main(['minikafka'], (line) => lines.push(line));
  expect(lines).toEqual([expect.stringMatching(/^(\d+) traces, \1 equal$/)]);
  expect(code).toBe(0);
});
