import { expect, test } from 'vitest';
import type { Dependence } from './result';
import { clearsElr, DEFAULT_SETTINGS } from './settings';
import { decidingNames, SETTLING_COMMANDS } from './uncertainty';

test.each([
  ['replicas', '2.1', '2.2'],
  ['minIsr', '2.4', '2.5'],
  ['unclean', '2.4', '2.5'],
  ['zones', '0.10', '0.11'],
] as const)('the command for %s asks a broker after Kafka %s', (name, last, first) => {
  expect(SETTLING_COMMANDS[name](last)).not.toContain('--bootstrap-server');
  expect(SETTLING_COMMANDS[name](first)).toContain('--bootstrap-server');
});

test('a new minimum clears the ELR only where there is one', () => {
  expect(clearsElr(DEFAULT_SETTINGS, { minIsr: 3 })).toBe(true);
  expect(clearsElr(DEFAULT_SETTINGS, { acks: 'all' })).toBe(false);
  expect(clearsElr({ ...DEFAULT_SETTINGS, kafka: '3.9' }, { minIsr: 3 })).toBe(false);
});

test.each<[Dependence | null, string[]]>([
  [null, []],
  [{ kind: 'none' }, []],
  [{ kind: 'depends', change: { unclean: true, acks: '1' } }, ['acks', 'unclean']],
  [{ kind: 'unfinished' }, ['acks', 'unclean', 'idempotence']],
])('a row with %j leads to questions about %j', (dependence, expected) => {
  const alternatives = { acks: ['1'], unclean: [true], idempotence: [false] } as const;
  const rows = [{ result: { verdict: 'no-loss' } as const, dependence }];
  expect(decidingNames(DEFAULT_SETTINGS, alternatives, rows)).toEqual(expected);
});

test('a setting that decides whether any write succeeds is worth a question', () => {
  const settings = { ...DEFAULT_SETTINGS, replicas: 1 };
  expect(decidingNames(settings, { kafka: ['3.6'], zones: [1] }, [])).toEqual(['kafka']);
});
