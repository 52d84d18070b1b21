import { describe, expect, test } from 'vitest';
import { defined } from '#core/testing/defined';
import type { EventType } from '#core/event';
import { INTERNALS } from '#core/internals';
import type { FrameData } from '#worker/protocol/index';
import { bottomOf, rightOf } from '../../../ui/layout/geometry';
import { consumerContent, producerContent } from './clients';
import { boundaryX } from './columns';
import { pointAlong } from './paths';
import { centerOf, type Label } from './labels';
import { firstAfterKey, firstAround } from './mini-map';
import { DESKTOP, framesOf, momentAt, pictureOf, picturesIn, type Drawn } from './testing/pictures';
import { errorsIn } from './testing/problems';

/** As if a user had played it, so that no step names its subject. */
const slowFollower = await framesOf('slow-follower', { isFreePlay: true });

function is(type: EventType): (frame: FrameData) => boolean {
  return ({ event }) => event.type === type;
}

function fails(error: string): (frame: FrameData) => boolean {
  return ({ event }) => 'error' in event && event.error === error;
}

function wordsOf(labels: readonly (Label | null)[]): readonly string[] {
  return labels.flatMap((label) => label?.lines.map(({ text }) => text) ?? []);
}

function notesOf({ labels }: Drawn, testId: string): readonly string[] {
  return labels
    .filter((label) => label.testId === testId)
    .map((label) => wordsOf([label]).join(' '));
}

function selectable({ fetches, requests }: Drawn): readonly number[] {
  return [...fetches, ...requests].flatMap(({ selection }) =>
    selection?.kind === 'message' ? selection.message : [],
  );
}

function cardText({ cards }: Drawn, name: string): string {
  const rows = cards.find((card) => card.name === name)?.rows ?? [];
  return rows.flatMap(({ texts }) => texts.map(({ text }) => text)).join(' ');
}

function barsOf({ progress, columns }: Drawn): Record<number, string> {
  return Object.fromEntries(
    progress.map(({ follower, state, box }) => [
      follower,
      `${state} at ${Math.round((rightOf(box) - boundaryX(columns, 0)) / columns.pitch)}`,
    ]),
  );
}

describe('the followers’ bars', () => {
  test('single nobody out right after an append', () => {
    const picture = pictureOf(momentAt(slowFollower, is('RecordsAppended')));
    expect(barsOf(picture)).toEqual({ 2: 'in-sync at 0', 3: 'in-sync at 0' });
    expect(picture.fetches.map(({ state }) => state)).toEqual(['waiting', 'waiting']);
  });

  test('show which follower holds the high watermark back', () => {
    const picture = pictureOf(momentAt(slowFollower, is('IsrChangeProposed')));
    expect(barsOf(picture)).toEqual({ 2: 'in-sync at 3', 3: 'slowest at 1' });
    expect(rightOf(defined(picture.progress[1]).box)).toBeCloseTo(defined(picture.watermarks[0]).x);
    const waiting = slowFollower.findLast(is('ProduceWaiting'));
    const { labels } = pictureOf(momentAt(slowFollower, (frame) => frame === waiting));
    expect(wordsOf(labels.filter(({ key }) => key.endsWith(' 3'))).join(' ')).toMatch(
      /^Holds the high watermark back/,
    );
  });

  test('turn hollow once the leader stops waiting for the follower', () => {
    expect(barsOf(pictureOf(momentAt(slowFollower, is('PartitionChanged'))))[3]).toBe(
      'slowest at 1',
    );
    expect(barsOf(pictureOf(momentAt(slowFollower, is('IsrCommitted'))))[3]).toBe('outside at 1');
  });
});

describe('a still says what has changed', () => {
  test('when an ISR change is pending', () => {
    const picture = pictureOf(momentAt(slowFollower, is('IsrChangeProposed')));
    expect(notesOf(picture, 'lag')).toEqual(['Leaving the ISR Lag 14 s']);
    expect(picture.pending.map(({ box }) => box)).toEqual([picture.lanes[2]?.box]);
  });

  test('when the ISR shrinks and expands', () => {
    const changes = slowFollower
      .filter(is('IsrCommitted'))
      .map((frame) => pictureOf(momentAt(slowFollower, (each) => each === frame)))
      .map((picture) => [...notesOf(picture, 'isr-label'), ...notesOf(picture, 'isr-change')]);
    expect(changes).toEqual([
      ['ISR: 1, 2', 'Removed from the ISR behind for over 10 s'],
      ['ISR: 1, 2, 3', 'Added to the ISR'],
    ]);
  });

  test('when the high watermark advances, which it does gradually', () => {
    const at = (progress: number) =>
      pictureOf(momentAt(slowFollower, is('HighWatermarkAdvanced'), progress));
    const flags = [0, 1].map((progress) => defined(at(progress).watermarks[0]?.flag));
    expect(wordsOf(flags)).toEqual(['High watermark 0', 'High watermark 1']);
    expect(at(1).halos.map(({ box }) => box)).toEqual([flags[1]?.box]);
    const [start, middle, end] = [0, 0.3, 1].map((progress) => at(progress).watermarks[0]?.x);
    expect([start, end]).toEqual([0, 1].map((offset) => boundaryX(at(1).columns, offset)));
    expect(middle).toBeGreaterThan(defined(start));
    expect(middle).toBeLessThan(defined(end));
  });

  test('when the metadata log has a new leader, and which of its records is the old one', async () => {
    const frames = await framesOf('leader-failover');
    const cards = frames.map((frame) =>
      cardText(pictureOf(momentAt(frames, (each) => each === frame)), 'controller'),
    );
    expect(cards).toContainEqual(expect.stringContaining('Metadata log Leader 1 → 2'));
  });

  test('when a log is truncated', async () => {
    const picture = pictureOf(momentAt(await framesOf('isolated-leader'), is('LogTruncated')));
    const cells = picture.lanes[0]?.cells ?? [];
    expect(cells.filter(({ truncated }) => truncated).map(({ text }) => text)).toEqual(['b', 'c']);
    expect(notesOf(picture, 'truncation')).toEqual(['Truncated to offset 1']);
    expect(cardText(picture, 'producer')).toContain('b ✗ acked, then lost');
  });

  test('where a truncated record was, once another has taken its place', async () => {
    const frames = await framesOf('unclean-leader-election');
    const replaced = frames.findLast(({ subject }) => subject.highlights.includes('truncation'));
    const picture = pictureOf(momentAt(frames, (frame) => frame === replaced));
    expect(picture.lanes[0]?.cells.map(({ text }) => text)).toEqual(['a', 'c', 'b']);
    const [, replacement, dropped] = defined(picture.lanes[0]).cells.map(({ box }) => box);
    expect(centerOf(defined(dropped)).x).toBeCloseTo(centerOf(defined(replacement)).x);
    expect(dropped?.y).toBeGreaterThanOrEqual(bottomOf(defined(replacement)));
    expect(notesOf(picture, 'truncation')).toEqual(['Truncated from offset 1']);
  });
});

describe('messages', () => {
  test('a record is visibly in the fetch in the frame that sends it', () => {
    const picture = pictureOf(momentAt(slowFollower, is('FetchAnswered')));
    const { batch, line, reach } = defined(picture.fetches[0]);
    expect([batch?.text, ...notesOf(picture, 'message-label')]).toEqual(['a', 'Fetch response']);
    const { y } = pointAlong(line, reach);
    expect(y).toBeGreaterThan(bottomOf(defined(picture.lanes[0]?.cells[0]).box));
    expect(y).toBeLessThan(defined(picture.lanes[1]?.slot).y);
  });

  test('a record lands in the slot that it will occupy', () => {
    const moment = momentAt(slowFollower, is('FollowerFetched'));
    const phase = moment.frame.transition.phases.length - 2;
    const { line, reach, batch } = defined(picturesIn({ ...moment, phase })(1).fetches[0]);
    const { box, text } = defined(pictureOf(moment).lanes[1]?.cells[0]);
    expect(batch?.text).toBe(text);
    expect(pointAlong(line, reach)).toEqual(centerOf(box));
  });

  test('a selected message replaces the subject, and its label says whose it is', () => {
    const moment = momentAt(slowFollower, is('FollowerProgressed'));
    const { id } = defined(
      moment.frame.view.messages.find(({ kind, from }) => kind === 'Fetch' && from === 3),
    );
    const [plain, selected] = [pictureOf(moment), pictureOf(moment, DESKTOP, id)];
    const named = ({ labels }: Drawn) =>
      wordsOf(labels.filter(({ tooltip }) => tooltip.includes('broker 3 to broker 1')));
    expect([named(plain), named(selected)]).toEqual([[], ['Fetch offset 1']]);
    expect([plain.halos.length, selected.halos.length]).toEqual([1, 0]);
  });

  test('the messages beside a selected one stay selectable, and keep their order', async () => {
    const moment = momentAt(await framesOf('commit-takes-two-fetches'), ({ index }) => index === 5);
    const [first, second] = selectable(pictureOf(moment));
    expect(selectable(pictureOf(moment, DESKTOP, defined(second)))).toEqual([first, second]);
  });

  test('the fetch that made a bar grow waits at the leader', () => {
    const { fetches } = pictureOf(momentAt(slowFollower, is('FollowerProgressed')));
    expect(fetches[0]).toMatchObject({ state: 'waiting', reach: 1 });
    expect(fetches[0]?.description).toContain('offset 1');
  });

  test('metadata that is not the subject is named only at Internals', () => {
    const moment = momentAt(slowFollower, is('IsrCommitted'));
    const count = ({ labels }: Drawn) =>
      labels.filter(({ key }) => key.startsWith('Metadata')).length;
    expect(count(pictureOf(moment))).toBe(0);
    expect(count(pictureOf(moment, { ...DESKTOP, internals: INTERNALS }))).toBeGreaterThan(0);
  });
});

describe('a rejection names the error, the request and both epochs', () => {
  function expectFenced(picture: Drawn, request: string, owners: readonly string[]): void {
    expect(errorsIn(picture)).toEqual(['FENCED_LEADER_EPOCH']);
    const {
      request: { key },
      texts,
    } = defined(picture.comparisons[0]);
    expect(texts.slice(0, 5).map(({ text }) => text)).toEqual(['0', '<', '1', ...owners]);
    const rejected = [...picture.fetches, ...picture.requests].find((mark) => mark.key === key);
    expect(rejected?.description).toContain(request);
    expect(rejected?.texts.find(({ shape }) => shape === 'epoch')?.text).toBe('0');
  }

  test.each([
    ['preferred-election-loses-record', 'Fetch', ['broker 2', 'broker 1']],
    ['shrink-recover-fence', 'Produce', ['producer', 'broker 2']],
  ])('in %s', async (id, request, owners) => {
    expectFenced(
      pictureOf(momentAt(await framesOf(id), fails('FENCED_LEADER_EPOCH'))),
      request,
      owners,
    );
  });

  test('when the controller fences a deposed leader', async () => {
    const link = (other: 2 | 3 | 'controller', state: 'cut' | 'held' | 'open') =>
      [
        { type: 'setLink', from: 1, to: other, state },
        { type: 'setLink', from: other, to: 1, state },
      ] as const;
    const frames = await framesOf('slow-follower', {
      commands: [
        ...link(2, 'cut'),
        ...link(3, 'cut'),
        ...link('controller', 'held'),
        { type: 'produce', acks: '1', values: ['x'], broker: 1 },
        { type: 'advanceClock', ms: 20_000 },
        ...link('controller', 'open'),
        { type: 'advanceClock', ms: 200 },
      ],
    });
    const deposed = pictureOf(momentAt(frames, is('IsrChangeProposed'))).lanes[0];
    expect([deposed?.crown?.name, deposed?.head.texts[1]?.text]).toEqual([
      'hollow-crown',
      'Thinks it leads',
    ]);

    const picture = pictureOf(momentAt(frames, fails('FENCED_LEADER_EPOCH')));
    expectFenced(picture, 'AlterPartition', ['broker 1', 'controller']);
    expect(picture.gates).toMatchObject([{ key: 'controller', open: 0, tone: 'bad' }]);
  });

  test('and a held link stops the response, not the request that has arrived', async () => {
    const frames = await framesOf('deposed-leader-is-fenced');
    const { index } = defined(frames.find(is('AlterPartitionAnswered')));
    const proposals = [index - 1, index + 1].flatMap((at) =>
      pictureOf(momentAt(frames, (frame) => frame.index === at)).requests.filter(({ key }) =>
        key.startsWith('AlterPartition'),
      ),
    );
    expect(proposals).toMatchObject([
      { state: 'moving', tone: 'ink' },
      { state: 'held', tone: 'bad' },
    ]);
  });

  test('but a timeout after the append is an ordinary response', async () => {
    const picture = pictureOf(
      momentAt(await framesOf('timed-out-write-is-readable'), fails('REQUEST_TIMED_OUT')),
    );
    expect(picture.requests).toMatchObject([{ form: 'sign', tone: 'bad', angle: 0 }]);
    expect(picture.gates.filter(({ tone }) => tone === 'bad')).toEqual([]);
    expect(cardText(picture, 'producer')).toContain('unknown');
  });
});

describe('countdowns run while the clock fast-forwards', () => {
  test('the lag ring fills, and only the lagging follower has one', () => {
    const [longest] = slowFollower
      .filter(({ index }) => index < slowFollower.findIndex(is('IsrChangeProposed')))
      .map((frame) => ({
        frame,
        ms: frame.view.nowMs - (slowFollower[frame.index - 1]?.view.nowMs ?? Infinity),
      }))
      .sort((one, other) => other.ms - one.ms);
    const rings = [0.3, 0.6].map((progress) =>
      pictureOf(
        momentAt(slowFollower, (frame) => frame === longest?.frame, progress),
      ).labels.filter(({ testId }) => testId === 'lag'),
    );
    expect(rings.flat().map(({ key }) => key)).toEqual(['lag 3', 'lag 3']);
    expect(rings[1]?.[0]?.ring).toBeGreaterThan(rings[0]?.[0]?.ring ?? NaN);
  });

  test('the controller counts a paused broker’s silence, and no other broker’s', async () => {
    const frames = await framesOf('slow-follower', {
      commands: [
        { type: 'pause', node: 3 },
        { type: 'advanceClock', ms: 5000 },
      ],
    });
    const at = (progress: number) => pictureOf(momentAt(frames, is('ClockAdvanced'), progress));
    expect(at(1).lanes[2]?.head.texts[1]?.text).toBe('Paused 5 s');
    expect(at(0.4).lanes[2]?.head.texts[1]?.text).toMatch(/^Paused [1-4]/);
    for (const progress of [0.6, 1])
      expect(at(progress).labels.filter(({ testId }) => testId === 'session')).toMatchObject([
        { key: 'session of 3' },
      ]);
  });
});

test('the consumer keeps its last read', () => {
  expect(cardText(pictureOf(momentAt(slowFollower, is('RecordsAppended'))), 'consumer')).toBe(
    'Can read nothing',
  );
  expect(cardText(pictureOf(momentAt(slowFollower, is('IsrChangeProposed'))), 'consumer')).toBe(
    'Last read a Can read offset 0',
  );
});

describe('after records were deleted', () => {
  const last = defined(slowFollower.at(-1));

  test.each([
    [0, '0 to 2'],
    [1, '1 to 2'],
    [2, 'offset 2'],
    [3, 'nothing'],
  ])('a consumer can read from the log start offset %i', (logStartOffset, readable) => {
    const brokers = last.view.brokers.map((broker) => ({ ...broker, logStartOffset }));
    const frame = { ...last, readableEnd: 3, view: { ...last.view, brokers } };
    expect(consumerContent(frame).rows.at(-1)?.value?.text).toBe(readable);
  });

  test('the producer lists only the others as lost', () => {
    const request = defined(last.produceRequests.promises.at(0));
    const promises = [{ ...request, values: ['b', 'c', 'd'], status: 'lost', deleted: 2 } as const];
    const frame = { ...last, produceRequests: { ...last.produceRequests, promises } };
    expect(producerContent(frame, []).rows.map(({ name }) => name.text)).toEqual(['d']);
  });
});

test('Internals adds what Basic leaves out', () => {
  const moment = momentAt(slowFollower, is('PartitionChanged'));
  const textOf = (picture: Drawn): string =>
    [
      cardText(picture, 'controller'),
      ...picture.lanes.flatMap(({ details }) => details.map(({ text }) => text)),
    ].join(' ');
  const basic = textOf(pictureOf(moment));
  const internals = textOf(pictureOf(moment, { ...DESKTOP, internals: INTERNALS }));
  for (const words of [
    'broker 1 registered',
    'Metadata applied: 4 of 5',
    'Partition epoch',
    'Eligible leader replicas (ELR)',
    'Last known leader',
    'Broker sessions',
    'Broker epoch',
    'Maximal ISR 1, 2, 3',
    'Fetch waits at 1',
    'Epoch cache',
    'Watermark on disk',
  ]) {
    expect(internals).toContain(words);
    expect(basic).not.toContain(words);
  }
});

test('the metadata log stays on a low stage', () => {
  const moment = momentAt(slowFollower, is('PartitionChanged'));
  const text = cardText(
    pictureOf(moment, { width: 1280, height: 332, internals: INTERNALS }),
    'controller',
  );
  expect(text).toMatch(/Broker 3, epoch 2 .* Metadata log 4: leader 1, ISR 1, 2 3: /);
});

test('only a model with a controller has its card', async () => {
  const names = (frames: readonly FrameData[]) =>
    pictureOf(momentAt(frames, () => true)).cards.map(({ name }) => name);
  expect(names(slowFollower)).toEqual(['producer', 'consumer', 'controller']);
  expect(names(await framesOf('shrink-recover-fence', { isFreePlay: true }))).toEqual([
    'producer',
    'consumer',
  ]);
});

test('a long log shows its end, tells similar values apart, and has a mini-map', async () => {
  const values = Array.from({ length: 40 }, (_, index) => `a-rather-long-value-${index}`);
  const frames = await framesOf('slow-follower', {
    commands: [
      { type: 'produce', acks: '1', values },
      { type: 'advanceClock', ms: 100 },
    ],
  });
  const { lanes, miniMap } = pictureOf(momentAt(frames, is('RecordsAppended')));
  const texts = lanes[0]?.cells.map(({ text }) => text) ?? [];
  expect(texts.at(-1)).toMatch(/39$/);
  expect(new Set(texts).size).toBe(texts.length);
  expect(lanes[1]?.elsewhere?.text).toBe('log ends at 0');
  if (miniMap === null) throw new Error('There is no mini-map.');
  expect(['Home', 'ArrowLeft', 'End', 'x'].map((key) => firstAfterKey(miniMap, key))).toEqual([
    0,
    miniMap.first - 1,
    miniMap.first,
    undefined,
  ]);
  expect(firstAround(miniMap, centerOf(miniMap.thumb).x)).toBe(miniMap.first);
});

test('a step that truncates ends with the removed records in view', async () => {
  const frames = await framesOf('log-truncation');
  const { commandNumber } = momentAt(frames, is('LogTruncated')).frame;
  const last = defined(frames.findLast((frame) => frame.commandNumber === commandNumber));
  const showsRemoved = (index: number) =>
    pictureOf(momentAt(frames, (frame) => frame.index === index)).lanes.some(({ cells }) =>
      cells.some(({ truncated }) => truncated),
    );
  expect(last.event.type).toBe('ClockAdvanced');
  expect([last.index, last.index + 1].map(showsRemoved)).toEqual([true, false]);
});

test('a fault is named in the row of the broker that it cuts off', async () => {
  const frames = await framesOf('follower-leaves-the-isr');
  const picture = pictureOf(momentAt(frames, ({ view }) => view.links.length > 0));
  const label = defined(picture.labels.find(({ testId }) => testId === 'link-label'));
  expect(centerOf(label.box).y).toBeGreaterThan(bottomOf(defined(picture.lanes[1]).box));
});

test('records below the log start are deleted, and a reassignment marks its replicas', () => {
  const last = defined(slowFollower.at(-1));
  const view = {
    ...last.view,
    brokers: last.view.brokers.map((broker) => ({ ...broker, logStartOffset: 1 })),
    partition: { ...last.view.partition, adding: [3], removing: [2] },
  };
  const picture = pictureOf({
    before: null,
    frame: { ...last, view, subject: { ...last.subject, events: [] } },
    progress: 1,
  });
  expect(picture.lanes[0]?.cells.slice(0, 2).map(({ deleted }) => deleted)).toEqual([true, false]);
  expect(notesOf(picture, 'log-start')).toEqual(['Log start 1']);
  expect(notesOf(picture, 'reassignment')).toEqual([
    'To be removed reassignment in progress',
    'Adding this replica reassignment in progress',
  ]);
});
