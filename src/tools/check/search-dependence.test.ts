import { expect, test } from 'vitest';
import { verdictOf, type RowId } from './result';
import { combinationsOf, searchDependence } from './search-dependence';
import { resultOf, searchRow } from './search-row';
import { DEFAULT_SETTINGS, type Alternatives, type CheckSettings } from './settings';

type Change = Partial<CheckSettings>;

function judged(id: RowId, assumed: Change, alternatives: Alternatives) {
  const settings = { ...DEFAULT_SETTINGS, replicas: 2, ...assumed };
  const result = resultOf(searchRow(settings, id));
  const dependence = resultOf(
    searchDependence({ id, settings, alternatives, verdict: result.verdict }),
  );
  return dependence.kind === 'depends' ? dependence.change : verdictOf(result, dependence);
}

test.each<[RowId, Change, Alternatives, Change | string]>([
  ['one-crash', {}, { acks: ['1'], elr: [false] }, { acks: '1' }],
  ['one-crash', { acks: '1' }, { acks: ['all'] }, { acks: 'all' }],
  ['one-crash', {}, { elr: [false] }, 'no-loss'],
  ['power-loss', {}, { acks: ['1'] }, 'loss'],
  ['one-zone', {}, { isEphemeral: true }, 'ephemeral'],
  ['one-disk', {}, { isEphemeral: true }, 'no-loss'],
  ['one-zone', { acks: '1' }, { acks: ['all'], isEphemeral: true }, 'loss'],
  // Neither value alone loses a record.
  ['lag-then-crashes', {}, { minIsr: [1], unclean: [true] }, { minIsr: 1, unclean: true }],
  ['lag-then-disks', { replicas: 1, minIsr: 1 }, { replicas: [2] }, { replicas: 2 }],
  // From 3.7 on the minimum is capped, so the only replica accepts writes.
  ['one-disk', { replicas: 1, kafka: '3.6' }, { kafka: ['3.7'] }, { kafka: '3.7' }],
  ['one-disk', { replicas: 1, kafka: '3.9' }, { kafka: ['3.6'] }, 'loss'],
])('%s with %j, or else %j: %j', (id, assumed, alternatives, expected) => {
  expect(judged(id, assumed, alternatives)).toEqual(expected);
});

test('a row with too many combinations is not called safe', () => {
  const alternatives: Alternatives = {
    kafka: ['3.7', '4.0'],
    minIsr: [1, 3, 4, 5, 6],
    unclean: [true],
  };
  expect(judged('one-crash', { replicas: 1 }, alternatives)).toBe('uncertain');
});

test('settings that make the same cluster are searched once', () => {
  const alternatives = { kafka: ['3.8', '3.7'], elr: [false], zones: [1] };
  const of = (id: RowId) => combinationsOf({ id, settings: DEFAULT_SETTINGS, alternatives });
  expect(of('one-crash')).toEqual([{ kafka: '3.8' }, { elr: false }]);
  expect(of('one-zone')).toHaveLength(5);
});
