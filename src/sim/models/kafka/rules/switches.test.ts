import { describe, expect, it } from 'vitest';
import { KAFKA_4_4 } from '../defaults';
import { rulesOf } from '../versions';
import { INVARIANTS } from '../invariants/index';
import { VIOLATIONS } from '../testing/violations';

/** What older versions wrote down otherwise; the specification names no invariant that these break. */
const HARMLESS = [
  'uncleanElectionSetting',
  'epochEntryAtElection',
  'epochBumpOnShrink',
  'epochBumpOnProposal',
  'uncappedMinIsr',
  'staleLatestOffset',
  'fencingEndsSession',
];

describe('a switch that is as in older versions', () => {
  it('has a violation for every switch, of an invariant that is evaluated', () => {
    const switches = VIOLATIONS.map(({ switched }) => switched);
    const expected = Object.keys(KAFKA_4_4).filter((key) => !HARMLESS.includes(key));
    expect(switches.toSorted()).toEqual(expected.toSorted());
    const invariants = INVARIANTS.map(({ id }) => id);
    expect(VIOLATIONS.every(({ invariant }) => invariants.includes(invariant))).toBe(true);
  });
});

describe('the generations', () => {
  it('keep a rule once they have it as 4.4 has it', () => {
    const names = ['0.10', '0.11', '2.0', '2.7', '3.6', '4.0', '4.4'] as const;
    const settled = names.map((name) =>
      VIOLATIONS.map(({ switched }) => switched).filter(
        (key) => rulesOf(name)[key] === KAFKA_4_4[key],
      ),
    );
    settled.forEach((switches, index) => {
      expect(switches).toEqual(expect.arrayContaining(settled[index - 1] ?? []));
    });
  });
});
