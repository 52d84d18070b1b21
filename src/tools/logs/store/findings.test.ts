import { expect, test } from 'vitest';
import { LIMITS } from '../limits';
import { Reading } from '../reading';
import { topicText } from '../testing/cluster-text';

/** Each partition is on a broker of its own. */
function read(brokers: number): Reading {
  const rows = Array.from({ length: brokers }, (_, id) => ({ replicas: [id], elr: null }));
  const reading = new Reading();
  reading.addText('describe.txt', topicText('orders', 1, rows));
  return reading;
}

test('as many brokers as the limit raise no doubt', () => {
  expect(read(LIMITS.brokers).cluster()).toMatchObject({ limitsReached: [], doubts: [] });
});

test('one more broker raises a doubt', () => {
  expect(read(LIMITS.brokers + 1).cluster()).toMatchObject({
    limitsReached: ['brokers'],
    doubts: [{ kind: 'unreadInput' }],
  });
});

test('a list of too many live brokers is ignored', () => {
  const lines = Array.from({ length: LIMITS.brokers + 1 }, (_, id) => `  broker ${id} at k:9092\n`);
  const reading = new Reading();
  reading.addText('kcat.txt', ` ${lines.length} brokers:\n${lines.join('')}`);
  expect(reading.cluster()).toMatchObject({ liveBrokers: [], limitsReached: ['brokers'] });
});

test('output far past a limit is not read to its end, but the next file is', () => {
  const rows = LIMITS.brokers + 2 * LIMITS.ignoredRows;
  const reading = read(rows);
  const { recognisedLines, doubts } = reading.cluster();
  expect(recognisedLines).toBeLessThan(rows);
  expect(doubts).toEqual([{ kind: 'unreadInput' }]);
  reading.addText('server.properties', 'min.insync.replicas=2\n');
  expect(reading.cluster().settings.minIsr?.value).toBe(2);
});
