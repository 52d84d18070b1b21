import { describe, expect, test } from 'vitest';
import { scenarios } from '../../../../content/catalogue';
import { INTERNALS } from '../../../../core/internals';
import { defined } from '../../../../core/testing/defined';
import { grow } from '../../../ui/layout/geometry';
import { intersects } from './labels';
import { faultWordings } from './links';
import { corridorOf } from './paths';
import { DESKTOP, framesOf, momentAt, pictureOf, type Picture } from './testing/pictures';

/** The moment at which a step of a scenario ends. */
async function stepOf(id: string, label: string, progress = 1) {
  const { steps } = defined(scenarios.find((scenario) => scenario.id === id));
  const step = steps.findIndex(({ beat }) => beat?.label === label) + 1;
  const frames = await framesOf(id);
  const last = frames.findLast((frame) => frame.step === step);
  return momentAt(frames, (frame) => frame === last, progress);
}

async function stillAt(id: string, label: string): Promise<Picture> {
  return pictureOf(await stepOf(id, label));
}

function messagesIn({ flights }: Picture): readonly string[] {
  return flights.flatMap(({ label }) => label?.lines[0]?.text ?? []);
}

function notesIn({ labels }: Picture): Record<string, string> {
  return Object.fromEntries(
    labels.flatMap(({ key, lines }) => {
      const [, broker] = key.split(' ');
      return broker === undefined ? [] : [[broker, lines.map(({ text }) => text).join(' ')]];
    }),
  );
}

function cardsIn({ cards }: Picture): Record<string, string> {
  return Object.fromEntries(
    cards.map(({ name, heading, rows }) => [
      name,
      [...heading, ...rows.flatMap(({ texts }) => texts)].map(({ text }) => text).join(' '),
    ]),
  );
}

function litIn({ lanes, cards }: Picture): readonly (number | string)[] {
  return [
    ...lanes.flatMap(({ receded, brokerId }) => (receded ? [] : brokerId)),
    ...cards.flatMap(({ outline, name }) => (outline === 'line' ? [] : name)),
  ];
}

describe('a still has one subject', () => {
  test('the controller’s decision is one label for three messages, and says what it means', async () => {
    const picture = await stillAt('follower-leaves-the-isr', 'accepted');
    expect(picture.flights).toHaveLength(3);
    expect(messagesIn(picture)).toEqual(['New ISR: 1, 2']);
    expect(cardsIn(picture)['controller']).toBe(
      'Controller Leader broker 1 ISR 1, 2 Metadata log ISR 1, 2, 3 → 1, 2',
    );
    expect(notesIn(picture)).toEqual({ 3: 'Removed from the ISR the leader does not know yet' });
  });

  test('a message says whether it has arrived', async () => {
    const secondLine = async (label: string) =>
      (await stillAt('follower-leaves-the-isr', label)).flights.flatMap(
        (each) => each.label?.lines[1]?.text ?? [],
      );
    expect(await secondLine('accepted')).toEqual(['still on its way']);
    expect(await secondLine('propagated')).toEqual(['read by the brokers']);
  });

  test('the message that a question asks about is in its picture', async () => {
    const { frame } = await stepOf('how-a-record-is-committed', 'all stored');
    const frames = await framesOf('how-a-record-is-committed');
    const asked = frames.findLast(({ step }) => step === frame.step + 1);
    expect(messagesIn(pictureOf(momentAt(frames, (each) => each === asked)))).toEqual([
      'Fetch offset 2',
    ]);
  });

  test('other messages and notes are left out, and the rest recedes', async () => {
    const picture = await stillAt('deposed-leader-is-fenced', 'steps down');
    expect(messagesIn(picture)).toEqual(['NOT_LEADER_OR_FOLLOWER']);
    expect(notesIn(picture)).toEqual({ 1: 'Stepped down in epoch 1' });
    expect(litIn(picture)).toEqual([1, 'producer']);
    expect([picture.pins, picture.watermarks]).toEqual([[], []]);
    expect(picture.links.map(({ receded }) => receded)).toEqual([true, true]);
    expect(new Set(picture.lanes[2]?.head.map(({ tone }) => tone))).toEqual(new Set(['ink2']));
  });

  test('Internals shows them all', async () => {
    const moment = await stepOf('deposed-leader-is-fenced', 'steps down');
    const picture = pictureOf(moment, { ...DESKTOP, internals: INTERNALS });
    expect(messagesIn(picture)).toContain('Fetch offset 2');
    expect(litIn(picture)).toEqual([1, 2, 3, 'producer', 'consumer', 'controller']);
  });

  test('on the way between two stills, only what recedes in both recedes', async () => {
    const picture = pictureOf(await stepOf('deposed-leader-is-fenced', 'stale fetch', 0.5));
    expect(litIn(picture)).toEqual([1, 3, 'producer']);
  });

  test('nothing recedes while free play runs', async () => {
    const frames = await framesOf('deposed-leader-is-fenced', { isFreePlay: true });
    const moment = momentAt(frames, ({ event }) => event.type === 'RecordsAppended', 0.5);
    expect(litIn(pictureOf(moment))).toEqual([1, 2, 3, 'producer', 'consumer', 'controller']);
  });

  test('without an author, it follows from the event', async () => {
    const frames = await framesOf('deposed-leader-is-fenced', { isFreePlay: true });
    const at = (type: string) => pictureOf(momentAt(frames, ({ event }) => event.type === type));
    expect(litIn(at('ClusterOpened'))).toEqual([1, 2, 3, 'producer', 'consumer', 'controller']);
    expect(litIn(at('RecordsAppended'))).toEqual([1, 'producer']);
    expect(litIn(at('FollowerFetched'))).toEqual([1, 2]);
    expect(litIn(at('AlterPartitionAnswered'))).toEqual([1, 'controller']);
    expect(messagesIn(at('AlterPartitionAnswered'))).toEqual([
      'FENCED_LEADER_EPOCH',
      'AlterPartition',
    ]);
  });

  test('and from its cause', async () => {
    const frames = await framesOf('slow-follower', { isFreePlay: true });
    const { frame } = momentAt(frames, ({ event }) => event.type === 'IsrChangeProposed');
    expect(frame.subject.topics).toEqual(['alterPartition', 'isr', 'lag', 'network']);
  });

  test('after a wait, it is the most telling event of that wait', async () => {
    const frames = await framesOf('leader-failover', { isFreePlay: true });
    const { step } = momentAt(frames, ({ event }) => event.type === 'PartitionChanged').frame;
    const last = frames.findLast((frame) => frame.step === step);
    expect(last?.event.type).toBe('ClockAdvanced');
    expect(notesIn(pictureOf(momentAt(frames, (frame) => frame === last)))[2]).toBe(
      'Elected leader in epoch 1',
    );
  });

  test('in free play, other messages stay within reach', async () => {
    const frames = await framesOf('slow-follower', { isFreePlay: true });
    const { flights } = pictureOf(momentAt(frames, ({ event }) => event.type === 'IsrCommitted'));
    expect(flights.filter(({ isFaint, isSelectable }) => isFaint && isSelectable)).not.toEqual([]);
  });
});

describe('what a caption names is in the picture', () => {
  test('metrics, with their old and new value', async () => {
    expect(cardsIn(await stillAt('follower-leaves-the-isr', 'metrics'))).toMatchObject({
      'metric-IsrShrinksPerSec': 'IsrShrinksPerSec 0 → 1 count, broker 1',
      'metric-UnderReplicatedPartitions': 'UnderReplicatedPartitions 0 → 1 broker 1',
      'metric-UnderMinIsrPartitionCount': 'UnderMinIsrPartitionCount 0 broker 1',
    });
  });

  test('pinned metrics, beside the cards, also on a phone', async () => {
    const pinnedMetrics = ['UnderReplicatedPartitions', 'IsrShrinksPerSec', 'FencedBrokerCount'];
    const frames = await framesOf('slow-follower', { isFreePlay: true, pinnedMetrics });
    const moment = momentAt(frames, ({ event }) => event.type === 'IsrCommitted', 0.5);
    for (const size of [DESKTOP, { width: 390, height: 400, phone: true }])
      expect(Object.keys(cardsIn(pictureOf(moment, size)))).toEqual([
        ...['producer', 'consumer', 'controller'],
        ...pinnedMetrics.map((name) => `metric-${name}`),
      ]);
  });

  test('heartbeats, and the one that is missing', async () => {
    const picture = await stillAt('follower-rejoins-the-isr', 'crash');
    expect(messagesIn(picture)).toEqual(['Heartbeat', 'No heartbeat']);
    expect(picture.flights.map(({ state }) => state)).toEqual(['moving', 'moving', 'lost']);
  });

  test('the epochs by which a follower finds where its log diverges', async () => {
    const linesAt = async (label: string) =>
      (await stillAt('log-truncation', label)).flights.flatMap(
        (each) => each.label?.lines.map(({ text }) => text) ?? [],
      );
    const { lanes } = await stillAt('log-truncation', 'diverged');
    expect(lanes.map(({ cells }) => cells.map(({ corner }) => corner))).toEqual([
      ['e0', 'e0', 'e0'],
      ['e0', 'e1'],
      ['e0', 'e1'],
    ]);
    expect(await linesAt('steps down')).toEqual(['Fetch offset 3', 'last record: epoch 0']);
    expect(await linesAt('truncated')).toEqual(['Epoch 0 ends at offset 1']);
  });

  test('producer ids and sequence numbers', async () => {
    const picture = await stillAt('retries-and-idempotence', 'idempotent');
    expect(picture.lanes[1]?.cells.map(({ corner }) => corner)).toEqual([null, null, 'seq 0']);
    expect(notesIn(picture)[1]).toMatch(/^Producer ID \d+ last sequence 0$/);
  });

  test('a duplicate, in the log and at the consumer', async () => {
    expect(notesIn(await stillAt('retries-and-idempotence', 'duplicate'))[1]).toBe(
      'Duplicate “a” is stored twice',
    );
    expect(cardsIn(await stillAt('retries-and-idempotence', 'read'))['consumer']).toContain(
      'a a b c',
    );
  });

  test('records that are not flushed', async () => {
    const picture = await stillAt('not-on-disk', 'acked');
    expect(picture.lanes.map(({ unflushed }) => unflushed !== null)).toEqual([true, true, true]);
    expect(notesIn(picture)[2]).toBe('3 only in memory 0 flushed to disk');
  });

  test('a truncated record, after another has taken its place', async () => {
    const { lanes } = await stillAt('unclean-leader-election', 'truncated');
    expect(lanes[0]?.cells.map(({ text, truncated }) => (truncated ? `-${text}` : text))).toEqual([
      'a',
      'c',
      '-b',
    ]);
  });

  test('on a phone, where its note takes the place of the empty slot', async () => {
    const phone = { width: 390, height: 394, phone: true };
    const picture = pictureOf(await stepOf('follower-rejoins-the-isr', 'rejoined'), phone);
    expect(notesIn(picture)[3]).toMatch(/^Added/);
    expect(picture.lanes.map(({ slot }) => slot !== null)).toEqual([true, true, false]);
  });

  test('the controller, at the end of a broken link', async () => {
    expect(Object.keys(cardsIn(await stillAt('deposed-leader-is-fenced', 'partition')))).toContain(
      'controller',
    );
  });

  test('and an error that it does not name is not', async () => {
    expect(messagesIn(await stillAt('leader-failover', 'preferred'))).toEqual([
      'Preferred leader election',
    ]);
  });
});

describe('the course introduces a mark before it shows it', () => {
  test('lesson 1 has no ISR, watermark, pin, epoch or controller in any frame', async () => {
    const frames = await framesOf('leader-and-followers');
    for (const frame of frames) {
      const picture = pictureOf(momentAt(frames, (each) => each === frame));
      const { enclosure, watermarks, pins, lanes } = picture;
      expect([enclosure, watermarks, pins]).toEqual(['', [], []]);
      expect(lanes.flatMap(({ cells }) => cells.flatMap(({ corner }) => corner ?? []))).toEqual([]);
      expect(Object.values(cardsIn(picture)).join()).not.toMatch(/Controller|ISR|acks/);
      expect(frame.staging.withheld).toContain('uncommitted');
    }
  });

  test('lesson 2 shows the high watermark and the pins from the step that explains them', async () => {
    const counts = async (label: string) => {
      const { watermarks, pins } = await stillAt('how-a-record-is-committed', label);
      return [watermarks.length, pins.length];
    };
    expect([await counts('stored'), await counts('tracked')]).toEqual([
      [0, 0],
      [3, 2],
    ]);
  });
});

describe('a message on a held link', () => {
  const LESSON = 'deposed-leader-is-fenced';

  test('is drawn as held from the moment that it is sent', async () => {
    const { flights } = await stillAt(LESSON, 'proposed');
    expect(flights.map(({ state }) => state)).toEqual(['held']);
  });

  test('is the subject of the question about it, which singles out no broker', async () => {
    const { frame: proposed } = await stepOf(LESSON, 'proposed');
    const asked = momentAt(await framesOf(LESSON), ({ index }) => index === proposed.index + 1);
    const picture = pictureOf(asked);
    expect(messagesIn(picture)).toEqual(['AlterPartition']);
    expect(picture.flights.map(({ state }) => state)).toEqual(['moving']);
    expect(asked.frame.subject.brokers).toEqual([1, 2, 3]);
  });

  test('is left out on the way to a step if it is metadata that the step is not about', async () => {
    const moment = await stepOf(LESSON, 'stale fetch', 0.3);
    const held = moment.frame.view.messages.filter(
      ({ kind, to }) => kind === 'Metadata' && to === 3,
    );
    const drawn = pictureOf(moment).flights.map(({ messageId }) => messageId);
    expect(held).not.toEqual([]);
    expect(held.filter(({ id }) => drawn.includes(id))).toEqual([]);
  });

  test('can reach the controller once only the way back is held', async () => {
    const frames = await framesOf(LESSON);
    const { frame: proposed } = await stepOf(LESSON, 'proposed');
    const faultAt = (index: number) => faultWordings(defined(frames[index]).view, 1)[0]?.join();
    expect(faultAt(proposed.index)).toBe('Cannot reach broker 2 and the controller');
    expect(faultAt(proposed.index + 1)).toContain('Messages held: the controller to broker 1');
  });
});

test('the cross of a missing heartbeat is on no other arrow', async () => {
  const { flights } = await stillAt('leader-failover', 'unavailable');
  const lost = defined(flights.find(({ state }) => state === 'lost'));
  const cross = grow({ ...lost.tip, width: 0, height: 0 }, 7);
  const others = flights
    .filter((flight) => flight !== lost)
    .flatMap(({ arrow }) => arrow.parts.flatMap((part) => corridorOf(part, 1)));
  expect(others).not.toEqual([]);
  expect(others.filter((box) => intersects(box, cross))).toEqual([]);
});

test('background traffic is drawn once it is selected', async () => {
  const commands = Array.from({ length: 260 }, () => ({ type: 'advanceClock', ms: 2 }) as const);
  const frames = await framesOf('slow-follower', { commands });
  const hiddenIn = ({ view, transition }: (typeof frames)[number]) =>
    view.messages.find(({ id }) => !transition.flights.some(({ message }) => message.id === id));
  const moment = momentAt(frames, (frame) => hiddenIn(frame) !== undefined);
  const { id } = defined(hiddenIn(moment.frame));
  const drawn = (selected: number | null) =>
    pictureOf(moment, DESKTOP, selected).flights.map(({ messageId }) => messageId);
  expect(drawn(null)).not.toContain(id);
  expect(drawn(id)).toContain(id);
});

test('a solved challenge shows the event that solved it, not the election before it', async () => {
  const id = 'retries-and-idempotence';
  const { steps } = defined(scenarios.find((scenario) => scenario.id === id));
  const start = steps.findIndex(({ beat }) => beat?.label === 'again') + 1;
  const frames = await framesOf(id, {
    commands: [
      ...steps.slice(0, start).map(({ command }) => command),
      { type: 'crash', node: 1 },
      { type: 'runUntil', until: { kind: 'settled' }, limitMs: 120_000 },
    ],
  });
  const picture = pictureOf(momentAt(frames, (frame) => frame === frames.at(-1)));
  expect(litIn(picture)).toContain('producer');
  expect(litIn(picture)).not.toContain('controller');
});

test('a still keeps no redirect to a replica that has since left the ISR', async () => {
  const asked = momentAt(await framesOf('reading-from-a-follower'), ({ index }) => index === 44);
  expect(asked.frame.subject.arrivals.map(({ summary }) => summary.says)).toContain('readReplica');
  expect(messagesIn(pictureOf(asked))).not.toContain('Redirect to broker 3');
});
