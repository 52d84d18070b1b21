import { expect, test } from 'vitest';
import { kafkaMoment } from '../testing/kafka-frames';
import { bookMark } from './book';
import { kafkaLayout } from './layout';
import { wireMarks } from './wires';

const layout = kafkaLayout({ width: 704, height: 398, brokers: [1, 2, 3, 4, 5], phone: false });
const logs = { 1: '', 2: '' };

test('the mini-map stands beside the offsets above low lanes', () => {
  expect(layout.offsetsY).not.toBeNull();
  expect(layout.miniMap.x).toBeGreaterThan(layout.log.x + layout.log.width);
});

test('the count of clients’ messages fits between ledger and lanes', () => {
  const messages = Array.from({ length: 80 }, () => ({ from: 'client' as const }));
  expect(wireMarks(kafkaMoment({ logs, messages }), layout).more[0]?.text).toBe('+78');
});

test.each([
  [20, 'LEO 20'],
  [7884, '7884'],
])('the book writes log end %i inside its lane', (logEndOffset, text) => {
  const followers = [
    { brokerId: 2, logEndOffset, lastCaughtUpMs: 0, lastFetchMs: 0, leaderEpoch: 0 },
  ];
  const moment = kafkaMoment({ logs, kafka: { 1: { followers } } });
  expect(layout.lanes.map((lane) => bookMark(moment, layout, lane))[1]?.end.text).toBe(text);
});

test('the answer that a frame is about is drawn, and each answer names its record', () => {
  const reply = (id: number, value: string) =>
    ({
      id,
      kind: 'ProduceReply',
      from: 1,
      to: 'client',
      records: [{ value, offset: null, leaderEpoch: null }],
    }) as const;
  const b = { ...reply(1, 'b'), saying: { says: 'appended', offset: 1 } } as const;
  const c = { ...reply(2, 'c'), saying: { says: 'error', error: 'REQUEST_TIMED_OUT' } } as const;
  const event = {
    type: 'ProduceAcknowledged',
    request: 1,
    broker: 1,
    acks: '1',
    values: ['b'],
    baseOffset: 1,
    nextOffset: 2,
    duplicate: false,
  } as const;
  const moment = kafkaMoment({ logs, nowMs: 10, messages: [c], event }, { logs, messages: [b, c] });
  expect(wireMarks(moment, layout).wires.map(({ words }) => words?.text)).toEqual(['b ✓ 1', 'c ✗']);
});

test('writes that are held up at one place each show their record', () => {
  const messages = ['b', 'c'].map((value) => ({
    kind: 'Produce',
    from: 'client' as const,
    to: 1,
    dueMs: null,
    records: [{ value, offset: null, leaderEpoch: null }],
  }));
  const { wires } = wireMarks(kafkaMoment({ logs, messages }), layout);
  expect(wires.map(({ cells }) => cells[0]?.text)).toEqual(['b', 'c']);
});
