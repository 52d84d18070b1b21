import { expect, test } from 'vitest';
import { defined } from '#core/testing/defined';
import type { ClientConfig } from '#core/clients-view';
import type { Command } from '#core/command';
import type { FrameData } from '#worker/protocol/index';
import { describeFrame } from './describe';
import { framesOf, momentAt, pictureOf } from './testing/pictures';

function run(config: ClientConfig, ...commands: Command[]) {
  return framesOf('slow-follower', {
    commands: [
      { type: 'configureProducer', client: 'p', config, intervalMs: 1000 },
      {
        type: 'configureConsumer',
        client: 'c',
        config: { 'auto.offset.reset': 'earliest' },
        polling: true,
      },
      { type: 'advanceClock', ms: 3500 },
      ...commands,
    ],
  });
}

function cardAt(frames: readonly FrameData[], name: string, frame = frames.at(-1)): string {
  const card = pictureOf(momentAt(frames, (each) => each === frame)).cards.find(
    (each) => each.name === name,
  );
  return [...(card?.heading ?? []), ...(card?.rows.flatMap(({ texts }) => texts) ?? [])]
    .map(({ text }) => text)
    .join('|');
}

test('records that wait alike share a row', async () => {
  const frames = await run({}, { type: 'pause', node: 1 }, { type: 'advanceClock', ms: 3000 });
  expect(cardAt(frames, 'producer')).toMatch(/\|✓ acknowledged\|[a-z]–[a-z]\|sending/);
});

test('the cards show the rate, the last records and what was read', async () => {
  const frames = await run({});
  expect(cardAt(frames, 'producer')).toBe('Producer|1 record every 1 s|c|✓ acknowledged|d|queued');
  expect(cardAt(frames, 'consumer')).toMatch(/Last read\|. . .\|Next offset\|[34]$/);
  expect(describeFrame(defined(frames.at(-1)))).toMatch(
    /Record a: ✓ acknowledged\..* Next offset: [34]\./,
  );
});

test('with acks=0, neither the card nor the caption calls a lost record acknowledged', async () => {
  const frames = await run(
    { acks: '0' },
    { type: 'disconnect', node: 1 },
    { type: 'advanceClock', ms: 40_000 },
  );
  const lost = defined(frames.findLast(({ event }) => event.type === 'RecordsLost'));
  expect(cardAt(frames, 'producer', lost)).toContain('✗ sent, then lost');
  expect(lost.sentence).toContain('counted as written');
});

test('a record that was sent with acks=0 is not called acknowledged after acks has changed', async () => {
  const frames = await run(
    { acks: '0' },
    { type: 'disconnect', node: 1 },
    { type: 'advanceClock', ms: 2_000 },
    { type: 'configureProducer', client: 'p', config: { acks: 'all' } },
    { type: 'advanceClock', ms: 40_000 },
  );
  const losses = frames.filter(({ event }) => event.type === 'RecordsLost');
  expect(defined(losses.at(-1)).view.clients?.producers[0]?.settings['acks']).toBe('all');
  for (const { sentence } of losses) expect(sentence).toContain('counted as written');
});

test('a phone’s card has the record that has just been acknowledged, although newer ones wait @full', async () => {
  const frames = await run(
    {},
    { type: 'disconnect', node: 1 },
    { type: 'advanceClock', ms: 2_500 },
    { type: 'reconnect', node: 1 },
    { type: 'advanceClock', ms: 40_000 },
  );
  const moment = momentAt(
    frames,
    ({ event, view }) =>
      event.type === 'RecordAcknowledged' && (view.clients?.producers[0]?.pending ?? 0) >= 2,
  );
  const { cards } = pictureOf(moment, { width: 390, height: 395, phone: true });
  const rows = defined(cards.find(({ name }) => name === 'producer')).rows;
  const { event } = moment.frame;
  expect(rows.map(({ key }) => key)).toContain('record' in event && `record-${event.record}`);
});

test('records travel, and metadata requests are not drawn @full', async () => {
  const frames = await run({});
  const marks = frames
    .flatMap((frame) =>
      [0.3, 0.6, 1].map((at) => pictureOf(momentAt(frames, (one) => one === frame, at))),
    )
    .flatMap(({ requests, fetches }) => [...requests, ...fetches]);
  expect(marks.some(({ key, batch }) => batch?.text === 'b' && key.startsWith('Produce'))).toBe(
    true,
  );
  expect(marks.some(({ batch }) => batch?.text === 'b' && batch.isCommitted)).toBe(true);
  expect(marks.filter(({ description }) => description.includes('Metadata'))).toEqual([]);
});

test('a timeout shows the exception and the broker error that it hides', async () => {
  const frames = await run(
    { 'request.timeout.ms': 2000, 'delivery.timeout.ms': 4000 },
    { type: 'crash', node: 2 },
    { type: 'crash', node: 3 },
    { type: 'advanceClock', ms: 25_000 },
  );
  expect(cardAt(frames, 'producer').replaceAll('_|', '_')).toContain(
    '✗ failed|TimeoutException|Last error:|NOT_ENOUGH_REPLICAS',
  );
});

test('a client’s line leads to the deposed leader for as long as the client takes it for the leader', async () => {
  const frames = await run(
    {},
    { type: 'disconnect', node: 1 },
    { type: 'advanceClock', ms: 40_000 },
  );
  const linesAt = (frame: FrameData | undefined) => {
    const { wires, fetches } = pictureOf(momentAt(frames, (each) => each === frame));
    return [
      ...wires.map(({ key }) => key).filter((key) => key.startsWith('producer')),
      ...fetches
        .flatMap(({ key }) => /^Fetch client (\d)/.exec(key)?.[1] ?? [])
        .map((broker) => `consumer ${broker}`),
    ];
  };
  expect(linesAt(frames.find(({ view }) => view.partition.leader === 2))).toEqual([
    'producer 1',
    'consumer 1',
  ]);
  expect(linesAt(frames.at(-1))).toEqual(['producer 2', 'consumer 1']);
});

test('the note on lost records counts them if it cannot name them all', async () => {
  const frames = await run(
    { acks: '1' },
    { type: 'disconnect', node: 1 },
    { type: 'advanceClock', ms: 12_000 },
  );
  const moment = momentAt(frames, ({ event }) => event.type === 'RecordsLost');
  const lost = defined(moment.frame.view.clients).scoreboard.lost;
  expect(lost).toBeGreaterThan(4);
  const { labels } = pictureOf(moment, { width: 1900, height: 600 });
  expect(JSON.stringify(labels)).toContain(`Has records the leader lacks (${lost} lost)`);
});

test('the card keeps naming acks when a producer follows hand-made requests', async () => {
  const frames = await framesOf('slow-follower', {
    commands: [
      { type: 'produce', acks: 'all', values: ['a'] },
      { type: 'configureProducer', client: 'p', config: { acks: 'all' } },
    ],
  });
  expect(cardAt(frames, 'producer')).toContain('Producer|acks=all');
});

test('a request with other acks than the producer’s names its own', async () => {
  const cardAfter = async (...first: Command[]) => {
    const commands: Command[] = [
      { type: 'configureProducer', client: 'p', config: { acks: 'all' } },
      ...first,
      { type: 'produce', acks: '1', values: ['y'] },
      { type: 'advanceClock', ms: 100 },
    ];
    return cardAt(await framesOf('slow-follower', { commands }), 'producer');
  };
  expect(await cardAfter()).toMatch(/^Producer\|acks=1\|y\|/);
  expect(await cardAfter({ type: 'send', client: 'p', value: 'x' })).toMatch(
    /^Producer\|acks=all\|y\|✓ acknowledged\|acks=1\|x/,
  );
});
