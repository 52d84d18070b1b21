import { expect, test } from 'vitest';
import { DEFAULT_SETTINGS } from '../settings';
import { parseRoute } from '#app/ui/routes/route';
import { CHOICES, queryOf, SETTING_NAMES } from '../link-settings';
import { checkHash, parseQuery } from './settings-query';

test('every value of every setting survives the URL', () => {
  for (const name of SETTING_NAMES) {
    for (const value of CHOICES[name]) {
      const settings = { ...DEFAULT_SETTINGS, [name]: value };
      const query = queryOf(settings);
      expect(parseRoute(checkHash(query))).toMatchObject({ place: { page: 'check', query } });
      expect(parseQuery(query)).toEqual({ settings, problems: [] });
    }
  }
});

test('a typed URL may leave settings out and use Kafka’s other spellings', () => {
  expect(parseQuery('kafka=3.9.1&acks=-1&unclean=TRUE')).toEqual({
    settings: { ...DEFAULT_SETTINGS, kafka: '3.9', unclean: true, elr: false },
    problems: [],
  });
});

test('a bad value or parameter is named, and the rest is used', () => {
  const { settings, problems } = parseQuery('replicas=99&minisr=1&acks=1');
  expect(settings).toEqual({ ...DEFAULT_SETTINGS, acks: '1' });
  expect(problems).toEqual([
    'The URL sets replicas to “99”, which is not one of 1, 2, 3, 4, 5, 6. The check uses 3 instead.',
    expect.stringMatching(/“minisr” is unknown.* min-isr/),
  ]);
});
