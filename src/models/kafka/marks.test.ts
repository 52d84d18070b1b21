import { expect, test } from 'vitest';
import type { Rows } from '../../engine/rows';
import { markOf } from './marks';

test('the request of a consumer is no fault of the network', () => {
  const rows = { kinds: ['MessageChanged', 'MessageChanged'], changes: ['sent', 'held'] } as Rows;
  expect([markOf(rows, 0), markOf(rows, 1)]).toEqual(['sent', 'link']);
});

test('a shrink that raises the leader epoch is no election', () => {
  const rows = {
    kinds: ['ClusterOpened', 'PartitionChanged'],
    changes: [null, null],
    leaders: [1, 1],
    leaderEpochs: [0, 1],
    isrMasks: [7, 3],
  } as Rows;
  expect(markOf(rows, 1)).toBe('isrShrank');
});

test('a broker that begins to shut down is not fenced yet', () => {
  const rows = { kinds: ['BrokerRegistrationChanged'], changes: ['shuttingDown'] } as Rows;
  expect(markOf(rows, 0)).toBe('registered');
});
