import { expect, test } from 'vitest';
import { eventMarks } from './event-marks';
import type { Rows } from './rows';

test('the request of a consumer is no fault of the network', () => {
  const rows = { kinds: ['MessageChanged', 'MessageChanged'], changes: ['sent', 'held'] } as Rows;
  expect(eventMarks(rows, 2).map(({ mark }) => mark)).toEqual(['sent', 'link']);
});
