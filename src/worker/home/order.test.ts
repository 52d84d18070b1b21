import { expect, test } from 'vitest';
import type { OrderAcks } from '../protocol/home';
import { orderStills } from './order';

async function story(acks: OrderAcks): Promise<readonly string[]> {
  return (await orderStills(acks)).map(({ frame, order }) => {
    const logs = frame.view.brokers.map(({ log }) =>
      log.records.map(({ value }) => value).join(''),
    );
    return `${order.status}, ${order.situation}: ${logs.join(' ')}`;
  });
}

test('with acks=1, an acknowledged order vanishes from every log', async () => {
  expect(await story('1')).toEqual([
    'saved, written: abcd abc abc',
    'saved, crashed: abcd abc abc',
    'lost, missing: abcd abc abc',
    'lost, returned: abcd abc abc',
    'lost, gone: abc abc abc',
  ]);
});

test('with acks=all, the order is not confirmed until a retry has saved it', async () => {
  expect(await story('all')).toEqual([
    'unconfirmed, written: abcd abc abc',
    'unconfirmed, crashed: abcd abc abc',
    'unconfirmed, missing: abcd abc abc',
    'unconfirmed, resent: abcd abcd abcd',
    'saved, rescued: abcd abcd abcd',
  ]);
});
