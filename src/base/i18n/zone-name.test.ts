import { expect, test } from 'vitest';
import { shortZoneName, zoneName } from './zone-name';

test('only a name that could be a record’s is changed', () => {
  expect(['a', 'B', 'east', 'us-east-1a'].map(zoneName)).toEqual(['A', 'B', 'east', 'us-east-1a']);
});

test.each([
  ['a b c', 'A B C'],
  ['us-east-1a us-east-1b us-east-1c', 'A B C'],
  ['us-east-1a us-west-2a', 'east-1a west-2a'],
  ['rack1 rack2', '1 2'],
  ['dublin dallas', 'dublin dallas'],
  ['north northeast', 'north northeast'],
  ['northeast north', 'northeast north'],
  ['us-east-1a', 'us-east-1a'],
])('the badges of the zones %s say %s', (zones, badges) => {
  const all = zones.split(' ');
  expect(all.map((name) => shortZoneName(name, all)).join(' ')).toBe(badges);
});
