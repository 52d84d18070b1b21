import { expect, test } from 'vitest';
import { openScenario } from '../../../../worker/testing/opened';
import { laneCells, logEnd } from './cells';
import { logGrid } from './columns';
import { shortenValue } from './shorten-value';
import { kafkaLayout } from './kafka/layout';
import { watermark } from './kafka/watermarks';
import { miniMap } from './mini-map';
import { kafkaMoment, type KafkaSnapshot } from '../../../run/testing/kafka-frames';

const layout = kafkaLayout({ width: 704, height: 398, brokers: [1, 2], phone: false });
const SIX = 'a0 b0 c0 d0 e0 f0';

function drawn(picture: KafkaSnapshot) {
  const moment = kafkaMoment(picture);
  const grid = logGrid(moment, layout);
  const lanes = layout.lanes.map((lane) => ({ moment, layout, lane, grid }));
  return {
    cells: lanes.map((lane) =>
      laneCells(lane)
        .map(({ text }) => text)
        .join(' '),
    ),
    ends: lanes.map((lane) =>
      logEnd(lane)
        ?.lines.map(({ text }) => text)
        .join(' '),
    ),
    watermark: lanes.map(watermark)[0]?.text,
    map: miniMap(moment, layout, grid),
  };
}

test('a window that is moved back shows older records and points to what lies right of it', () => {
  expect(
    drawn({ logs: { 1: SIX, 2: 'a0' }, highWatermark: 6, held: { from: 0, to: 5 } }),
  ).toMatchObject({
    cells: ['a b c d', 'a'],
    ends: ['LEO» 6', 'LEO 1'],
    watermark: 'HW 6 »',
    map: { text: '0–3 of 6', first: 0, latest: 2, records: 4 },
  });
});

test('a window that is held after the end shows the end', () => {
  const logs = { 1: SIX, 2: '' };
  expect(drawn({ logs, held: { from: 9, to: 14 } })).toEqual(drawn({ logs }));
});

test('a log that lies wholly left of the window says what it holds', () => {
  expect(drawn({ logs: { 1: `${SIX} g0 h0`, 2: 'a0 b0 c0' } }).ends[1]).toBe('LEO 3 « 3 records');
  expect(drawn({ logs: { 1: SIX, 2: '' } }).ends[1]).toBe('« LEO 0');
});

test('long values leave several records in the window, which can be told apart', () => {
  const logs = { 1: 'order-one0 order-two0 order-six0', 2: '' };
  expect(drawn({ logs }).cells[0]).toBe('…-one …-two …-six');
});

test.each([
  [
    ['payment', 'shipment'],
    ['paym…', 'ship…'],
  ],
  [
    ['order-1009', 'order-1010'],
    ['…1009', '…1010'],
  ],
  [
    ['order-101-paid', 'order-102-paid'],
    ['…101…', '…102…'],
  ],
  [
    ['order-1', 'order-12'],
    ['…er-1', '…r-12'],
  ],
])('%j are cut to %j', (values, cut) => {
  const place = { room: 40, font: { size: 12, mono: true } };
  expect(values.map((value) => shortenValue(value, place, () => values))).toEqual(cut);
});

test('the worker cuts enough of Kafka’s logs for narrow cells', async () => {
  const { tab, frames: to } = await openScenario('always-behind');
  const { frames } = await tab.ask({ type: 'frames', from: to - 1, to, columns: 5 });
  expect(frames[0]?.view.brokers[0]?.log.records).toHaveLength(5);
}, 60_000);
