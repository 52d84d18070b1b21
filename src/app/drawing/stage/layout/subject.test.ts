import { describe, expect, test } from 'vitest';
import { scenarios } from '#content/catalogue';
import { INTERNALS } from '#core/internals';
import { defined } from '#core/testing/defined';
import { centerOf, intersects } from './labels';
import { phoneStageHeight } from './layout';
import { faultWordings } from './faults';
import { movementsOn } from './movement';
import { notesOf } from './notes';
import { pointAlong } from './paths';
import { DESKTOP, framesOf, momentAt, pictureOf, type Drawn } from './testing/pictures';
import { errorsIn } from './testing/problems';

/** The moment at which a step of a scenario ends. */
async function stepOf(id: string, label: string, progress = 1) {
  const { steps } = defined(scenarios.find((scenario) => scenario.id === id));
  const commandNumber = steps.findIndex(({ beat }) => beat?.label === label) + 1;
  const frames = await framesOf(id);
  const last = frames.findLast((frame) => frame.commandNumber === commandNumber);
  return momentAt(frames, (frame) => frame === last, progress);
}

async function stillAt(id: string, label: string): Promise<Drawn> {
  return pictureOf(await stepOf(id, label));
}

/** The words on each message or beside it. */
function messageLines({ labels, requests }: Drawn): readonly (readonly string[])[] {
  return [
    ...labels.flatMap(({ testId, lines }) => {
      const texts = lines.map(({ text }) => text);
      if (testId === 'rejection-error') return [[texts.join('')]];
      return testId === 'message-label' ? [texts] : [];
    }),
    ...requests.map(({ texts }) => texts.map(({ text }) => text)),
  ];
}

function messagesIn(picture: Drawn): readonly string[] {
  return messageLines(picture).flatMap((lines) => lines.slice(0, 1));
}

function messageIds({ fetches, requests }: Drawn): readonly number[] {
  return [...fetches, ...requests].flatMap(({ selection }) =>
    selection?.kind === 'message' ? selection.message : [],
  );
}

function notesIn({ labels }: Drawn): Record<string, string> {
  return Object.fromEntries(
    labels.flatMap(({ key, lines }) => {
      const [, broker] = /^\S+ (\d+)$/.exec(key) ?? [];
      return broker === undefined ? [] : [[broker, lines.map(({ text }) => text).join(' ')]];
    }),
  );
}

function cardsIn({ cards }: Drawn): Record<string, string> {
  return Object.fromEntries(
    cards.map(({ name, heading, rows }) => [
      name,
      [...heading, ...rows.flatMap(({ texts }) => texts)].map(({ text }) => text).join(' '),
    ]),
  );
}

/** The cards, labels, comparisons and messages that have a halo. */
function haloedIn({
  halos,
  cards,
  labels,
  comparisons,
  requests,
  fetches,
}: Drawn): readonly string[] {
  const marks = [
    ...cards.map(({ name, box }) => ({ key: name, ...centerOf(box) })),
    ...comparisons.map(({ box }) => ({ key: 'comparison', ...centerOf(box) })),
    ...labels.map(({ key, box }) => ({ key, ...centerOf(box) })),
    ...requests,
    ...fetches.map(({ key, line, reach }) => ({ key, ...pointAlong(line, reach) })),
  ];
  return halos.map(
    ({ box }) =>
      marks.find(({ x, y }) => intersects(box, { x, y, width: 1, height: 1 }))?.key.trim() ??
      'another mark',
  );
}

describe('a still has one subject', () => {
  test('the controller’s decision is one label for three messages, and says what it means', async () => {
    const picture = await stillAt('follower-leaves-the-isr', 'accepted');
    expect(picture.requests.filter(({ key }) => key.startsWith('Metadata'))).toHaveLength(3);
    expect(messagesIn(picture)).toEqual(['New ISR: 1, 2', 'AlterPartition']);
    expect(cardsIn(picture)['controller']).toBe(
      'Controller Leader 1 ISR 1, 2 Metadata log ISR 1, 2, 3 → 1, 2',
    );
    expect(notesIn(picture)).toEqual({ 3: 'Removed from the ISR the leader does not know yet' });
  });

  test('the message that a question asks about is in its picture', async () => {
    const { frame } = await stepOf('how-a-record-is-committed', 'all stored');
    const frames = await framesOf('how-a-record-is-committed');
    const asked = frames.findLast(({ commandNumber }) => commandNumber === frame.commandNumber + 1);
    expect(messagesIn(pictureOf(momentAt(frames, (each) => each === asked)))).toEqual([
      'Fetch offset 2',
      'Fetch waits for records',
    ]);
  });

  test('other messages have no label, and other notes are left out', async () => {
    const picture = await stillAt('deposed-leader-is-fenced', 'steps down');
    expect(messagesIn(picture)).toEqual(['NOT_LEADER_OR_FOLLOWER']);
    expect(notesIn(picture)).toEqual({ 1: 'Stepped down in epoch 1' });
    expect(picture.halos).toHaveLength(1);
  });

  test('Internals shows them all', async () => {
    const moment = await stepOf('deposed-leader-is-fenced', 'steps down');
    const picture = pictureOf(moment, { ...DESKTOP, internals: INTERNALS });
    expect(messagesIn(picture)).toContain('Fetch offset 2');
  });

  test('without an author, it follows from the event', async () => {
    const frames = await framesOf('deposed-leader-is-fenced', { isFreePlay: true });
    const at = (type: string) => pictureOf(momentAt(frames, ({ event }) => event.type === type));
    expect(haloedIn(at('ClusterOpened'))).toEqual([]);
    expect(haloedIn(at('RecordsAppended'))).toEqual(['producer']);
    expect(haloedIn(at('FetchAnswered'))).toEqual(['Fetch 2 1']);
    expect(haloedIn(at('AlterPartitionAnswered'))).toEqual(['comparison']);
    expect(messagesIn(at('AlterPartitionAnswered'))).toEqual(['AlterPartition']);
    expect(errorsIn(at('AlterPartitionAnswered'))).toEqual(['FENCED_LEADER_EPOCH']);
  });

  test('and from its cause', async () => {
    const frames = await framesOf('slow-follower', { isFreePlay: true });
    const { frame } = momentAt(frames, ({ event }) => event.type === 'IsrChangeProposed');
    expect(frame.subject.highlights).toEqual(['alterPartition', 'isr', 'lag', 'network']);
  });

  test('after a wait, it is the most telling event of that wait', async () => {
    const frames = await framesOf('leader-failover', { isFreePlay: true });
    const { commandNumber } = momentAt(
      frames,
      ({ event }) => event.type === 'PartitionChanged',
    ).frame;
    const last = frames.findLast((frame) => frame.commandNumber === commandNumber);
    expect(last?.event.type).toBe('ClockAdvanced');
    expect(notesIn(pictureOf(momentAt(frames, (frame) => frame === last)))[2]).toBe(
      'Elected in epoch 1 not told yet',
    );
  });

  test('in free play, other messages stay within reach', async () => {
    const frames = await framesOf('slow-follower', { isFreePlay: true });
    const moment = momentAt(frames, ({ event }) => event.type === 'IsrCommitted');
    const { id } = defined(moment.frame.view.messages.find(({ kind }) => kind === 'Metadata'));
    expect(moment.frame.subject.highlights).not.toContain('metadata');
    expect(messageIds(pictureOf(moment))).toContain(id);
  });
});

describe('what a caption names is in the picture', () => {
  test('heartbeats, and the one that is missing', async () => {
    const picture = await stillAt('follower-rejoins-the-isr', 'crash');
    expect(picture.links.map(({ key }) => key)).toEqual(['heartbeat 1', 'heartbeat 2']);
    const session = defined(picture.labels.find(({ testId }) => testId === 'session'));
    expect(
      session.lines
        .slice(0, 2)
        .map(({ text }) => text)
        .join(),
    ).toMatch(/^Broker 3,no\sheartbeat$/);
  });

  test('all words of a fetch on a phone, clear of the empty slots', async () => {
    const phone = { width: 390, height: phoneStageHeight(3), phone: true };
    const { labels, lanes } = pictureOf(await stepOf('log-truncation', 'steps down'), phone);
    const { box, lines } = defined(labels.find(({ testId }) => testId === 'message-label'));
    expect(lines.map(({ text }) => text).join(' ')).toBe('Fetch offset 3, last record: epoch 0');
    expect(lanes.filter(({ slot }) => slot && intersects(slot, box))).toEqual([]);
  });

  test('the epochs by which a follower finds where its log diverges', async () => {
    const linesAt = async (label: string) =>
      messageLines(await stillAt('log-truncation', label)).flat();
    const { lanes } = await stillAt('log-truncation', 'diverged');
    expect(lanes.map(({ cells }) => cells.map(({ corner }) => corner?.text ?? null))).toEqual([
      ['0', '0', '0'],
      ['0', '1'],
      ['0', '1'],
    ]);
    expect(await linesAt('steps down')).toEqual(['Fetch offset 3', 'last record: epoch 0']);
    expect(notesIn(await stillAt('log-truncation', 'truncated'))[2]).toBe(
      'Epoch 0 ends at offset 1',
    );
  });

  test('producer ids and sequence numbers', async () => {
    const picture = await stillAt('retries-and-idempotence', 'idempotent');
    expect(picture.lanes[1]?.cells.map(({ corner }) => corner?.text ?? null)).toEqual([
      null,
      null,
      'seq 0',
    ]);
    expect(notesIn(picture)[1]).toMatch(/^Producer ID \d+, last sequence 0$/);
  });

  test('a duplicate, in the log and at the consumer', async () => {
    expect(notesIn(await stillAt('retries-and-idempotence', 'duplicate'))[1]).toBe(
      'Duplicate, “a” is stored twice',
    );
    expect(cardsIn(await stillAt('retries-and-idempotence', 'read'))['consumer']).toContain(
      'a a b c',
    );
  });

  test('records that are not flushed', async () => {
    const picture = await stillAt('unflushed-records', 'acked');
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

  test('on a phone, where its note leaves room for the empty slot', async () => {
    const phone = { width: 390, height: 394, phone: true };
    const picture = pictureOf(await stepOf('follower-rejoins-the-isr', 'rejoined'), phone);
    expect(notesIn(picture)[3]).toMatch(/^Added/);
    expect(picture.lanes.map(({ slot }) => slot !== null)).toEqual([true, true, true]);
  });

  test('the controller, at the end of a broken link', async () => {
    expect(Object.keys(cardsIn(await stillAt('deposed-leader-is-fenced', 'partition')))).toContain(
      'controller',
    );
  });

  test('and an error that it does not name is not', async () => {
    const picture = await stillAt('leader-failover', 'preferred');
    expect(notesIn(picture)).toEqual({ 1: 'Elected leader in epoch 2' });
    expect(messagesIn(picture)).toEqual([]);
    expect(picture.fetches.map(({ state }) => state)).toEqual(['waiting', 'waiting']);
  });
});

describe('the course introduces a mark before it shows it', () => {
  test('lesson 1 has no ISR, watermark, bar, epoch or controller in any frame', async () => {
    const frames = await framesOf('leader-and-followers');
    for (const frame of frames) {
      const picture = pictureOf(momentAt(frames, (each) => each === frame));
      const { enclosure, watermarks, progress, lanes } = picture;
      expect([enclosure, watermarks, progress]).toEqual(['', [], []]);
      expect(lanes.flatMap(({ cells }) => cells.flatMap(({ corner }) => corner ?? []))).toEqual([]);
      expect(Object.values(cardsIn(picture)).join()).not.toMatch(/Controller|ISR|acks/);
      expect(frame.staging.withheld).toContain('uncommitted');
    }
  });

  test('lesson 2 shows the high watermark and the bars from the step that explains them', async () => {
    const counts = async (label: string) => {
      const { watermarks, progress } = await stillAt('how-a-record-is-committed', label);
      return [watermarks.length, progress.length];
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
    const { requests } = await stillAt(LESSON, 'proposed');
    expect(requests.map(({ state }) => state)).toEqual(['held']);
  });

  test('is the subject of the question about it, which singles out no broker', async () => {
    const { frame: proposed } = await stepOf(LESSON, 'proposed');
    const asked = momentAt(await framesOf(LESSON), ({ index }) => index === proposed.index + 1);
    const picture = pictureOf(asked);
    expect(messagesIn(picture)).toEqual(['AlterPartition']);
    expect(picture.requests.filter(({ form }) => form === 'card')).toMatchObject([
      { state: 'moving' },
    ]);
    expect(haloedIn(picture)).toEqual(['AlterPartition 1 controller']);
    expect(asked.frame.subject.brokers).toEqual([1, 2, 3]);
  });

  test('is left out on the way to a step if it is metadata that the step is not about', async () => {
    const moment = await stepOf(LESSON, 'stale fetch', 0.3);
    const held = moment.frame.view.messages.filter(
      ({ kind, to }) => kind === 'Metadata' && to === 3,
    );
    const drawn = messageIds(pictureOf(moment));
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

test('background traffic is drawn once it is selected', async () => {
  const commands = Array.from({ length: 260 }, () => ({ type: 'advanceClock', ms: 2 }) as const);
  const frames = await framesOf('slow-follower', { commands });
  const hiddenIn = ({ view, transition }: (typeof frames)[number]) =>
    view.messages.find(({ id }) => !transition.flights.some(({ message }) => message.id === id));
  const moment = momentAt(frames, (frame) => hiddenIn(frame) !== undefined);
  const { id } = defined(hiddenIn(moment.frame));
  const drawn = (selected: number | null) => messageIds(pictureOf(moment, DESKTOP, selected));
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
  expect(haloedIn(picture)).toEqual(['duplicate 2']);
  expect(notesIn(picture)).toEqual({ 2: 'Retry recognized not appended again' });
});

test('a record that an earlier leader may have committed is not called uncommitted', async () => {
  const wordsAt = async (epoch: number) =>
    (
      await framesOf('leader-failover', {
        commands: [
          { type: 'produce', acks: 'all', values: ['a'] },
          { type: 'advanceClock', ms: 6 },
          { type: 'crash', node: 1 },
          { type: 'advanceClock', ms: 12_000 },
        ],
      })
    )
      .filter(({ view }) => view.partition.leaderEpoch === epoch)
      .flatMap(notesOf)
      .flatMap(({ testId, wordings }) => (testId === 'uncommitted' ? wordings.flat() : []));
  expect(new Set(await wordsAt(0))).toEqual(new Set(['Not committed yet']));
  expect(new Set(await wordsAt(1))).toEqual(new Set(['Not readable yet']));
});

describe('on a projector', () => {
  const size = {
    width: 1280,
    height: 520,
    scale: 20 / 14,
    phone: false,
    internals: [],
  };

  test('a fetch keeps the epoch that its caption names', async () => {
    const picture = pictureOf(await stepOf('log-truncation', 'steps down'), size);
    expect(messageLines(picture).map((lines) => lines.join(' '))).toContain(
      'Fetch offset 3 last record: epoch 0',
    );
  });

  test('a ring keeps its seconds beside a held response', async () => {
    const { labels } = pictureOf(await stepOf('replication-in-one-minute', 'proposed'), size);
    expect(labels.find(({ testId }) => testId === 'lag')?.lines[0]?.text).toMatch(/Lag 11/);
  });

  test('a truncation’s close-up reaches from the offsets to the leader’s reason', async () => {
    const moment = await stepOf('log-truncation', 'truncated');
    const { labels, ruler, layout } = pictureOf(moment, size);
    const { truncation } = movementsOn(size)(moment, moment.frame.transition.phases.length);
    const edges = truncation.flatMap(({ y, height }) => [y, y + height]);
    const { box } = defined(labels.find(({ testId }) => testId === 'epoch-end'));
    expect(Math.min(...edges) * layout.height).toBeLessThan(defined(ruler.at(-1)).y);
    expect(Math.max(...edges) * layout.height).toBeGreaterThanOrEqual(box.y + box.height);
  });
});
