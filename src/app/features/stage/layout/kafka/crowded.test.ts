import { expect, test } from 'vitest';
import type { LinkView } from '../../../../../core/view';
import { kafkaFrames } from '../../../../../worker/testing/opened';
import { kafkaMoment, type KafkaSnapshot } from '../../../../run/testing/kafka-frames';
import { followerStateMark } from './follower-state';
import { kafkaLayout } from './layout';
import { produceRequestsMark } from './produce-requests';
import { messagePathMarks } from './message-paths';

const layout = kafkaLayout({ width: 704, height: 398, brokers: [1, 2, 3, 4, 5], phone: false });
const logs = { 1: '', 2: '' };

test('the mini-map stands beside the offsets above low lanes', () => {
  expect(layout.offsetsY).not.toBeNull();
  expect(layout.miniMap.x).toBeGreaterThan(layout.log.x + layout.log.width);
});

test('the count of clients’ messages fits between ledger and lanes', () => {
  const messages = Array.from({ length: 80 }, () => ({ from: 'client' as const }));
  expect(messagePathMarks(kafkaMoment({ logs, messages }), layout).more[0]?.text).toBe('+78');
});

test.each([
  [20, 'LEO 20'],
  [7884, '7884'],
])('the book writes log end %i inside its lane', (logEndOffset, text) => {
  const followers = [
    { brokerId: 2, logEndOffset, lastCaughtUpMs: 0, lastFetchMs: 0, leaderEpoch: 0 },
  ];
  const moment = kafkaMoment({ logs, internals: { 1: { followers } } });
  expect(layout.lanes.map((lane) => followerStateMark(moment, layout, lane))[1]?.end.text).toBe(
    text,
  );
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
  expect(messagePathMarks(moment, layout).wires.map(({ words }) => words?.text)).toEqual([
    'b ✓ 1',
    'c ✗',
  ]);
});

test('writes that are held up at one place each show their record', () => {
  const messages = ['b', 'c'].map((value) => ({
    kind: 'Produce',
    from: 'client' as const,
    to: 1,
    dueMs: null,
    records: [{ value, offset: null, leaderEpoch: null }],
  }));
  const { wires } = messagePathMarks(kafkaMoment({ logs, messages }), layout);
  expect(wires.map(({ cells }) => cells[0]?.text)).toEqual(['b', 'c']);
});

test('all who ask one broker share a track and its end, and each has a row', () => {
  const messages = [2, 3, 4, 5].map((from) => ({ from, to: 1 }));
  const { wires } = messagePathMarks(kafkaMoment({ logs, messages }), layout);
  expect(new Set(wires.map(({ way }) => JSON.stringify(way.slice(2)))).size).toBe(1);
  expect(new Set(wires.map(({ way }) => way[0]?.y)).size).toBe(4);
});

test('what is lost in a frame is not folded into the count', () => {
  const messages = Array.from({ length: 9 }, () => ({}));
  const moment = kafkaMoment({ logs, messages: messages.slice(1) }, { logs, messages });
  const { wires, more } = messagePathMarks(moment, layout);
  expect(wires.filter(({ lost }) => lost !== null)).toHaveLength(1);
  expect(more[0]?.text).toBe(`+${9 - wires.length}`);
});

test('of more links than rows, the one that was just set is drawn', () => {
  const links = ([1, 3, 4, 5, 'controller'] as const).map((to): LinkView => ({
    from: 2,
    to,
    state: 'cut',
    delayMs: null,
  }));
  const low = kafkaLayout({ width: 704, height: 320, brokers: [1, 2, 3, 4, 5], phone: false });
  const messages = [{}];
  const moment = kafkaMoment(
    { logs, messages, links },
    { logs, messages, links: links.slice(0, -1) },
  );
  expect(messagePathMarks(moment, low).wires.map(({ key }) => key)).toContain('link 2 controller');
});

test('a phone’s line begins with what its frame did', () => {
  const phone = kafkaLayout({ width: 390, height: 500, brokers: [1, 2, 3, 4, 5], phone: true });
  const messages = [2, 3, 4].map((from) => ({ id: from, from }));
  const line = (change: Partial<KafkaSnapshot>) =>
    messagePathMarks(kafkaMoment({ logs, messages, ...change }, { logs, messages }), phone).line
      ?.text;
  expect(line({ messages: [...messages, { id: 5, from: 5 }] })).toMatch(/^5→1: fetch/);
  expect(line({ messages: messages.toSpliced(1, 1) })).toMatch(/^3→1: lost/);
  expect(line({ links: [{ from: 1, to: 5, state: 'cut', delayMs: null }] })).toMatch(/^1→5: cut/);
});

test('an answer leads to the row of its promise', async () => {
  const reached = (await kafkaFrames('frozen-leader')).flatMap((frame) => {
    const { rows } = produceRequestsMark(frame, layout, []);
    const { wires } = messagePathMarks({ before: null, frame, progress: 1 }, layout, rows);
    return wires
      .filter(({ label }) => label.startsWith('ProduceReply'))
      .map(({ way, words }) => {
        const row = rows.findLast(({ top }) => top < (way.at(-1)?.y ?? 0));
        return [words?.text[0], row?.value.text].join(' to ');
      });
  });
  expect(new Set(reached)).toEqual(new Set(['b to b', 'c to c']));
});

test('answers that are drawn as one lead to no single row', async () => {
  const bends = (await kafkaFrames('frozen-leader')).flatMap((frame) => {
    const messages = frame.view.messages
      .filter(({ kind }) => kind === 'ProduceReply')
      .flatMap((each) => [each.id, -each.id].map((id) => ({ ...each, id, dueMs: null })));
    const moment = {
      before: null,
      frame: { ...frame, view: { ...frame.view, messages, links: [] } },
      progress: 1,
    };
    return messagePathMarks(moment, layout, produceRequestsMark(frame, layout, []).rows).wires.map(
      ({ way }) => way.length - 2,
    );
  });
  expect(new Set(bends)).toEqual(new Set([0]));
});

async function wiresAt(scenario: string, index: number, brokers = [1, 2, 3]) {
  const [before = null, frame] = (await kafkaFrames(scenario, brokers)).slice(index - 1);
  const desk = kafkaLayout({ width: 704, height: 398, brokers, phone: false });
  return frame === undefined ? [] : messagePathMarks({ before, frame, progress: 1 }, desk).wires;
}

test('the write that was just sent is drawn after older ones', async () => {
  const cells = (await wiresAt('always-behind', 20)).flatMap((wire) => wire.cells);
  expect(cells.map(({ text }) => text)).toEqual(['b', 'c', 'd', 'f']);
});

test('a held link keeps its sign beside what is lost', async () => {
  const wires = await wiresAt('counts-when-sent', 52, [1, 2, 3, 4, 5]);
  expect(wires.filter(({ look }) => look === 'heldLink')).toHaveLength(2);
  expect(wires.filter(({ lost }) => lost !== null)).toHaveLength(2);
});

test('a held heartbeat loses its words before the refusal that the frame is about', async () => {
  const brokers = [1, 2, 3, 4, 5];
  const [before = null, frame] = (await kafkaFrames('fetch-without-epoch', brokers)).slice(71);
  const talk = kafkaLayout({ width: 1280, height: 480, scale: 1.6, brokers, phone: false });
  const wires =
    frame === undefined ? [] : messagePathMarks({ before, frame, progress: 1 }, talk).wires;
  expect(wires.find(({ look }) => look === 'refusal')?.words?.text).toBe('✗ refused');
});

test('words above the lanes have the whole door', async () => {
  expect((await wiresAt('min-isr-raised', 28)).map(({ words }) => words?.text)).toContain('config');
});

test('a reply that leaves a paused broker has its head away from the bars', async () => {
  const wires = await wiresAt('former-leaders-answer', 33);
  const tip = wires.find(({ words }) => words?.text === 'cut to 0')?.done.at(-1);
  expect(tip?.y).toBeLessThan(Math.min(...wires.flatMap(({ bars }) => bars?.y ?? [])) - 12);
});
