import { cumsum, range } from 'd3';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { Command } from '#core/command';
import { defined } from '#core/testing/defined';
import { loadLanguage } from '#i18n/load';
import { choose, ENGLISH } from '#i18n/texts';
import { rulesOf } from '#models/kafka/versions';
import { roundRobinPlacement } from '#models/kafka/zones/placement';
import { sampled } from '#testing/sweep';
import type { FrameData } from '#worker/protocol/index';
import type { Moment } from '../../../run/moment';
import type { Card } from '../../stage/layout/cards';
import { emphasisOf } from '../../stage/layout/emphasis';
import { centerOf, intersects, SMALLEST_TYPE, textBox } from '../../stage/layout/labels';
import { phoneStageHeight } from '../../stage/layout/layout';
import {
  DESKTOP,
  framesOf,
  momentAt,
  pictureOf,
  type Size,
} from '../../stage/layout/testing/pictures';
import { wordsOf } from '../../stage/layout/message-words';
import { problemsOf } from '../../stage/layout/testing/problems';
import { describeCluster } from './describe';
import { gridOf } from './grid';
import { clusterScene } from './scene';
import { clusterFrames, clusterPictureOf, type Setup } from './testing/pictures';
import { clusterProblemsOf } from './testing/problems';

const clock = (ms: number): Command => ({ type: 'advanceClock', ms });
const send = (value: string, partition: number, topic = 'orders'): Command => ({
  type: 'send',
  client: 'p',
  value,
  topic,
  partition,
});

/** Broker 2 crashes, which leaves audit-0 below min.insync.replicas. */
const SIX: Setup = {
  brokers: [1, 2, 3, 4],
  topics: [
    {
      name: 'orders',
      minInsyncReplicas: 2,
      replicas: [
        [1, 2, 3],
        [2, 3, 4],
        [3, 4, 1],
        [4, 1, 2],
      ],
    },
    {
      name: 'audit',
      minInsyncReplicas: 2,
      replicas: [
        [2, 4],
        [1, 3],
      ],
    },
  ],
  commands: [
    clock(500),
    send('a', 0),
    clock(700),
    { type: 'crash', node: 2 },
    clock(6_000),
    clock(5_000),
    ...['b', 'c', 'd', 'e'].map((value) => send(value, 0)),
    send('f', 2),
    clock(700),
    { type: 'produce', acks: 'all', values: ['g'], topic: 'audit', partition: 0 },
    clock(100),
    {
      type: 'configureConsumer',
      client: 'c',
      polling: true,
      partition: 2,
      config: { 'auto.offset.reset': 'earliest' },
    },
    { type: 'setLink', from: 3, to: 'controller', state: 'cut' },
    clock(300),
  ],
};

function crowded(brokers: readonly number[], counts: readonly number[]): Setup {
  const last = brokers.at(-1) ?? 1;
  const names = ['orders', 'payments.settled.eu-central', 'audit'];
  return {
    brokers,
    topics: counts.map((partitions, index) => ({
      name: names[index] ?? '',
      minInsyncReplicas: Math.min(2, brokers.length),
      partitions,
      replicationFactor: Math.max(1, Math.min(brokers.length, 3 - index)),
    })),
    ...(brokers.length > 2 && {
      placement: roundRobinPlacement(brokers, ['eu-central-1a', 'eu-central-1b'], 'dedicated'),
    }),
    commands: [
      { type: 'configureConsumer', client: 'c', polling: true },
      send('a-rather-long-value', 0),
      send('b', 1),
      clock(300),
      { type: 'setLink', from: 'client', to: last, state: 'held' },
      { type: 'setLink', from: 1, to: 'controller', state: 'cut' },
      { type: 'crash', node: last },
      clock(6_000),
      clock(4_000),
    ],
  };
}

const PRESENTATION = { width: 1280, height: 520, scale: 20 / 14 };

function sizesFor(brokers: number): readonly (readonly [string, Size])[] {
  return Object.entries({
    desktop: DESKTOP,
    inspector: { width: 1000, height: 380 },
    presentation: PRESENTATION,
    phone: { width: 390, height: phoneStageHeight(brokers), phone: true },
    comparison: { width: 659, height: 489, scale: 1 },
  });
}

/** The problems of every still that has a picture of its own, at every size. */
function problemsIn(frames: readonly FrameData[]): readonly string[] {
  return frames
    .filter(({ index, group }) => index === group?.last)
    .flatMap((frame, place) =>
      sampled(sizesFor(frame.view.brokers.length), 5, place).flatMap(([name, size]) => {
        const moment = momentAt(frames, (each) => each === frame);
        const problems =
          frame.cluster === undefined
            ? problemsOf(pictureOf(moment, size))
            : clusterProblemsOf(clusterPictureOf(moment, size));
        return problems.map((problem) => `frame ${frame.index} (${name}): ${problem}`);
      }),
    );
}

function linesOf(cards: readonly Card[], name: string): readonly string[] {
  const { rows } = defined(cards.find((card) => card.name === name));
  return rows.map(({ texts }) => texts.map(({ text }) => text).join(' '));
}

const emphasisAt = (frame: FrameData, isStop = true) =>
  emphasisOf({ frame, flights: [], isStop, isLeadIn: false }, []);

/** The pictures at the end of each phase on the way to a frame. */
function keyframesOf(moment: Moment) {
  const { phases, durationMs } = moment.frame.transition;
  return Array.from(
    cumsum(phases, (phase) => phase.durationMs),
    (ms) => clusterPictureOf({ ...moment, progress: (ms - 0.001) / durationMs }),
  );
}

let frames: readonly FrameData[] = [];
beforeAll(async () => {
  frames = await clusterFrames(SIX);
});
const end = () => momentAt(frames, ({ index }) => index === frames.length - 1);
const fencing = () => momentAt(frames, ({ cluster }) => cluster?.partitions[1]?.leader === 3);
const afterCommand = (commandNumber: number) =>
  momentAt(
    frames,
    (frame) =>
      frame.commandNumber === commandNumber &&
      frames[frame.index + 1]?.commandNumber !== commandNumber,
  );

describe('a still', () => {
  test('has a replica with its role wherever a broker holds one, and each state in words', () => {
    const { columns, rows } = clusterPictureOf(afterCommand(6));
    expect(columns.map(({ heading }) => heading.map(({ text }) => text).join(' '))).toEqual([
      'orders-0 under-replicated',
      'orders-1 under-replicated',
      'orders-2 healthy',
      'orders-3 under-replicated',
      'audit-0 rejects writes',
      'audit-1 healthy',
    ]);
    expect(columns[1]?.replicas.map(({ brokerId, texts }) => [brokerId, texts[0]?.text])).toEqual([
      [2, 'Out of sync'],
      [3, 'Leader'],
      [4, 'Follower'],
    ]);
    expect(rows.map(({ head }) => head.texts[1]?.text)).toEqual([
      'Leads 2',
      'Crashed',
      'Leads 2',
      'Leads 2',
    ]);
  });

  test('counts partitions on the controller, and a session that runs out', () => {
    expect(linesOf(clusterPictureOf(afterCommand(5)).cards, 'controller').join()).toMatch(
      /Broker 2: no\sheartbeat/,
    );
    expect(linesOf(clusterPictureOf(fencing()).cards, 'controller')).toEqual([
      'Partitions 6',
      'Under-replicated 4',
      'Below min ISR 1',
      'Offline 0',
      'Fenced broker 2',
    ]);
  });

  test('lists the newest records of all partitions in the order of their sending', () => {
    expect(linesOf(clusterPictureOf(afterCommand(12)).cards, 'producer')).toEqual([
      'b ✓ orders-0',
      'c ✓ orders-0',
      'd ✓ orders-0',
      'e ✓ orders-0',
      'f ✓ orders-2',
    ]);
  });

  test('has the requests, the consumers and the faults of any partition', () => {
    const { cards, links, rows } = clusterPictureOf(end());
    expect(linesOf(cards, 'producer')[0]).toContain('g ✗ audit-0');
    expect(linesOf(cards, 'consumer')[0]).toBe('Last read f');
    expect(links).toMatchObject([{ from: 3, to: 'controller', state: 'cut' }]);
    expect(rows[2]?.head.texts.map(({ text }) => text).join(' ')).toContain('Messages lost');
  });

  test('aligns the logs of a partition, and says how far one is behind once it is out of view', () => {
    const [leader, crashed] = defined(clusterPictureOf(end()).columns[0]).replicas;
    expect(leader?.cells.map(({ text }) => text)).toEqual(['c', 'd', 'e']);
    expect([crashed?.cells, crashed?.texts.at(-1)?.text]).toEqual([[], '4 behind']);
  });

  test('hatches a record until it is committed', () => {
    const solidAt = (highWatermark: number) => {
      const moment = momentAt(frames, ({ cluster }) => {
        const leader = cluster?.partitions[0]?.replicas[0];
        return leader?.endOffset === 1 && leader.highWatermark === highWatermark;
      });
      const { replicas } = defined(clusterPictureOf(moment).columns[0]);
      return replicas.flatMap(({ cells }) => cells.map(({ solid }) => solid));
    };
    expect([solidAt(0), solidAt(1)]).toEqual([[false], [true, true, true]]);
  });

  test('marks the partitions that changed, but not during playback', () => {
    const { frame } = fencing();
    const { grid } = clusterPictureOf(fencing());
    const changed = (isStop: boolean) =>
      clusterScene(frame, grid, emphasisAt(frame, isStop)).columns.flatMap(({ isSubject }, index) =>
        isSubject ? index : [],
      );
    expect([changed(true), changed(false)]).toEqual([[0, 1, 3, 4], []]);
  });

  test('shows an election without the error of a partition that needed none', async () => {
    const commands: Command[] = [
      { type: 'shutdown', broker: 1 },
      clock(3_000),
      { type: 'start', node: 1 },
      clock(10_000),
      { type: 'electLeader', election: 'preferred' },
      clock(100),
    ];
    const topics = [
      {
        name: 'orders',
        minInsyncReplicas: 1,
        replicas: [
          [1, 2],
          [2, 1],
        ],
      },
    ];
    const run = await clusterFrames({ brokers: [1, 2], topics, commands });
    const pictures = run
      .filter(({ commandNumber }) => commandNumber >= 5)
      .flatMap((frame) =>
        [0.1, 0.5, 1].map((progress) =>
          clusterPictureOf(momentAt(run, (each) => each === frame, progress)),
        ),
      );
    expect(pictures[0]?.columns[0]?.replicas[0]?.texts[0]?.text).toBe('Follower, preferred leader');
    const labels = pictures
      .flatMap(({ requests }) =>
        requests.flatMap(({ description, texts }) => [
          description,
          ...texts.map(({ text }) => text),
        ]),
      )
      .join();
    expect(labels).toContain('Preferred leader election');
    expect(labels).toContain('ElectLeaders response');
    expect(labels).not.toContain('ELECTION_NOT_NEEDED');
  });

  test('marks, at a step of a lesson, the partitions that the whole step changed @full', async () => {
    const lesson = await framesOf('topic-across-brokers');
    const { cluster, event } = defined(lesson.at(-1));
    expect(event.type).toBe('ClockAdvanced');
    expect(cluster?.changed.toSorted((a, b) => a - b)).toEqual([1, 2, 3, 5]);
  });

  test('has the replica lists in the headings throughout a lesson about them @full', async () => {
    const lesson = await framesOf('leader-imbalance');
    const headingAt = (index: number) =>
      clusterPictureOf(momentAt(lesson, (frame) => frame.index === index)).columns[1]?.heading.map(
        ({ text }) => text,
      );
    expect(headingAt(0)).toEqual(['orders-1', 'Replicas: 2, 1, 3', 'healthy']);
    const later = defined(lesson.findLast(({ staging }) => !staging.named.includes('replicaList')));
    expect(headingAt(later.index)).toEqual(headingAt(0));
  });

  test('at a step of a lesson, leaves out what the producer’s metadata requests did @full', async () => {
    const restart = await framesOf('restarting-a-cluster');
    const rejected = defined(restart.findLast(({ commandNumber }) => commandNumber === 15));
    expect(rejected.cluster?.changed).toEqual([1]);
    const crash = await framesOf('one-crash-many-partitions');
    const recovered = crash.findLast(({ commandNumber }) => commandNumber === 11);
    const { requests, cards } = clusterPictureOf(momentAt(crash, (each) => each === recovered));
    expect(requests).toEqual([]);
    expect(linesOf(cards, 'controller')).toContain('Under-replicated 3 including 1 offline');
  });

  test('without ELR, does not count an offline partition with one replica as under-replicated', async () => {
    const frames = await clusterFrames({
      brokers: [1, 2, 3],
      topics: [
        { name: 'a', minInsyncReplicas: 1, replicas: [[1]] },
        { name: 'b', minInsyncReplicas: 1, replicas: [[1, 2]] },
      ],
      commands: [{ type: 'crash', node: 1 }, { type: 'crash', node: 2 }, clock(15_000)],
      behaviour: rulesOf('3.6'),
    });
    const { cards } = clusterPictureOf(momentAt(frames, (each) => each === frames.at(-1)));
    expect(linesOf(cards, 'controller')).toEqual(
      expect.arrayContaining(['Under-replicated 1 including 1 offline', 'Offline 2']),
    );
  });

  test('names the operator on the request, at every size @full', async () => {
    const lesson = await framesOf('leader-imbalance');
    const moment = momentAt(lesson, ({ view }) =>
      view.messages.some(({ kind }) => kind === 'ElectLeaders'),
    );
    for (const [name, size] of sizesFor(3)) {
      const picture = clusterPictureOf(moment, size);
      expect(
        [
          ...picture.requests.flatMap(({ texts }) => texts),
          ...picture.labels.flatMap(({ lines }) => lines),
        ]
          .map(({ text }) => text)
          .join(),
        name,
      ).toMatch(/operator/i);
      expect(clusterProblemsOf(picture), name).toEqual([]);
    }
  });

  test('counts a session down with twelve partitions, at every size', async () => {
    const run = await clusterFrames({
      ...crowded([1, 2, 3, 4], [12]),
      commands: [
        { type: 'configureConsumer', client: 'c', polling: true },
        { type: 'crash', node: 2 },
        clock(6_000),
      ],
    });
    const moment = momentAt(run, (each) => each === run.at(-1));
    for (const [name, size] of [...sizesFor(4), ['low', { width: 1366, height: 300 }] as const]) {
      const { cards } = clusterPictureOf(moment, size);
      expect(linesOf(cards, 'controller').join(), name).toMatch(/no\sheartbeat/);
    }
  });

  test('draws no read from a consumer that has no card', async () => {
    const commands: Command[] = [
      { type: 'read', offset: 0, max: 1, topic: 'orders', partition: 0 },
      clock(100),
    ];
    const run = await clusterFrames({ ...SIX, commands });
    const reading = run.filter(({ view }) => view.messages.some(({ from }) => from === 'client'));
    expect(reading).not.toEqual([]);
    const requests = reading.flatMap(
      (frame) => clusterPictureOf(momentAt(run, (each) => each === frame)).requests,
    );
    expect(requests).toEqual([]);
  });

  test('keeps the controller’s words clear of the Legend button beside an open inspector', () => {
    const { cards, grid } = clusterPictureOf(afterCommand(3), { width: 652, height: 420 });
    const button = { x: 564, y: 378, width: 72, height: 30 };
    const texts = cards.flatMap(({ rows }) => rows.flatMap((row) => row.texts));
    expect(grid).toMatchObject({ arrangement: 'stacked', scale: 1 });
    expect(texts.filter((text) => intersects(textBox(text), button))).toEqual([]);
    expect(linesOf(cards, 'controller').join()).toContain('Offline');
  });

  test('has the whole value of a keyed record where the producer’s strip has room', async () => {
    const commands: Command[] = [
      { type: 'send', client: 'p', key: 'alice', value: 'order-17' },
      clock(700),
    ];
    const keyed = await clusterFrames({ ...SIX, commands });
    const picture = clusterPictureOf(
      momentAt(keyed, (frame) => frame === keyed.at(-1)),
      { width: 652, height: 420 },
    );
    expect(picture.cards[0]?.tags).toHaveLength(1);
    expect(linesOf(picture.cards, 'producer').join()).toContain('order-17 ✓ acknowledged');
    expect(clusterProblemsOf(picture)).toEqual([]);
  });

  test('is described in sentences', () => {
    expect(describeCluster(afterCommand(6).frame)).toContain('Partition audit-0: rejects writes.');
    const { columns, rows } = clusterPictureOf(fencing());
    expect(columns[1]?.description).toContain('Broker 3 is the leader in epoch 1.');
    expect(rows[2]?.description).toContain('Leader of: orders-1, orders-2.');
  });
});

describe('motion', () => {
  test('a produced record stays readable on a phone', async () => {
    const phone = { width: 390, height: phoneStageHeight(4), phone: true };
    const sent = await clusterFrames({ ...SIX, commands: [clock(500), send('a', 3), clock(100)] });
    const moment = momentAt(sent, ({ event }) => event.type === 'RecordsAppended');
    const widths = range(0, 1, 0.02).flatMap((progress) =>
      clusterPictureOf({ ...moment, progress }, phone).requests.flatMap(
        ({ key, batch, scale, opacity = 1 }) =>
          key.startsWith('Produce') && opacity === 1 ? (batch?.box.width ?? 0) * scale : [],
      ),
    );
    expect(widths).not.toEqual([]);
    expect(Math.min(...widths)).toBeGreaterThanOrEqual(20);
  });

  test('a record travels down to the slot where it lands', () => {
    const moment = momentAt(
      frames,
      ({ cluster }) => cluster?.partitions[0]?.replicas[1]?.endOffset === 1,
    );
    const pictures = range(40).map((at) => clusterPictureOf({ ...moment, progress: at / 40 }));
    const places = pictures
      .flatMap(({ requests }) => requests)
      .filter(({ batch, description }) => batch !== null && description.includes('to broker 2'));
    const heights = places.map(({ y }) => y);
    expect(heights).toEqual(heights.toSorted((a, b) => a - b));
    expect(new Set(heights).size).toBeGreaterThan(10);
    const slot = defined(pictures[0]?.columns[0]?.replicas[1]).next;
    expect(places.at(-1)?.x).toBeCloseTo(slot.x);
    expect(places.at(-1)?.y).toBeCloseTo(slot.y);
  });

  test('one produce request carries a record to each of its partitions', async () => {
    const topics = [{ name: 'orders', minInsyncReplicas: 1, replicas: [[1], [1]] }];
    const commands = [clock(500), send('a', 0), send('b', 1), clock(100)];
    const run = await clusterFrames({ brokers: [1], topics, commands });
    const { requests, columns } = defined(
      keyframesOf(momentAt(run, ({ event }) => event.type === 'RecordsAppended')).at(-2),
    );
    expect(requests.map(({ batch, x, y }) => [batch?.text, { x, y }])).toEqual([
      ['a', columns[0]?.replicas[0]?.next],
      ['b', columns[1]?.replicas[0]?.next],
    ]);
  });
});

describe('nothing covers or crosses text', () => {
  test('with six partitions on four brokers', () => {
    expect(problemsIn(frames)).toEqual([]);
  });

  test.each(
    sampled(
      [
        [[1], [2]],
        [[1, 2], [12]],
        [
          [1, 2, 3],
          [2, 1],
        ],
        [
          [1, 2, 3, 4, 5],
          [5, 3],
        ],
        [
          [1, 2, 3, 40, 500, 999],
          [7, 4, 1],
        ],
      ],
      2,
      1,
    ),
  )('on brokers %j with topics of %j partitions', async (brokers, counts) => {
    expect(problemsIn(await clusterFrames(crowded(brokers, counts)))).toEqual([]);
  });

  describe('in Chinese', () => {
    beforeAll(async () => {
      choose(await loadLanguage('zh'));
    });
    afterAll(() => {
      choose(ENGLISH);
    });
    test('with six partitions and with twelve @full', async () => {
      const twelve = await clusterFrames(crowded([1, 2, 3, 4, 5, 6], [7, 4, 1]));
      expect([...problemsIn([defined(frames[0])]), ...problemsIn(twelve)]).toEqual([]);
      expect(clusterPictureOf(afterCommand(6)).columns[0]?.heading[1]?.text).toBe('副本不足');
    });
  });

  test('and the check notices when something does', () => {
    const picture = clusterPictureOf(fencing());
    const row = defined(picture.rows[0]);
    const cell = defined(picture.columns[0]?.replicas[0]?.cells[0]);
    const texts = [{ text: 'Leads 2', ...centerOf(cell.box) }];
    expect(clusterProblemsOf({ ...picture, rows: [{ ...row, texts }] })).toContain(
      'Leads 2 overlaps record a',
    );
  });
});

test('type is large enough, and columns wide enough to tap, with any number of brokers and partitions', () => {
  for (const count of [1, 2, 3, 4, 5, 6])
    for (const partitions of [2, 6, 12])
      for (const [name, size] of sizesFor(count)) {
        const brokers = Array.from({ length: count }, (_, index) => index + 1);
        const names = Array.from({ length: partitions }, (_, index) => `orders-${index}`);
        const { scale, columns } = gridOf({ ...size, brokers, names, hasConsumer: true });
        const least = name === 'presentation' ? 20 : 13;
        expect(scale * SMALLEST_TYPE, `${name}, ${count}`).toBeGreaterThanOrEqual(least);
        expect(scale * defined(columns[0]).width, `${name}, ${count}`).toBeGreaterThanOrEqual(23.5);
      }
});

describe('an open partition', () => {
  let open: readonly FrameData[] = [];
  beforeAll(async () => {
    open = await clusterFrames(SIX, 2);
  });

  test('has its name, only its own records, and no log where a broker holds no replica', () => {
    const { bar, cards, lanes } = pictureOf(
      momentAt(open, ({ commandNumber }) => commandNumber === 1),
    );
    expect(bar?.name.text).toBe('orders-2');
    expect(lanes[1]).toMatchObject({ role: 'noReplica', slot: null, inIsr: false });
    expect(linesOf(cards, 'producer')).toEqual(['No recent records']);
    const last = pictureOf(momentAt(open, ({ index }) => index === open.length - 1));
    expect(linesOf(last.cards, 'producer')).toEqual(['f ✓ acknowledged']);
  });

  test('does not label another partition’s metadata with an older record', async () => {
    const commands: Command[] = [
      { type: 'shutdown', broker: 2 },
      clock(5_000),
      { type: 'start', node: 2 },
      clock(15_000),
      { type: 'electLeader', election: 'preferred', topic: 'orders', partition: 1 },
      clock(10),
    ];
    const frame = defined((await clusterFrames({ ...SIX, commands }, 2)).at(-1));
    const { view } = frame;
    const message = defined(view.messages.find(({ kind }) => kind === 'Metadata'));
    expect(wordsOf(message, emphasisAt(frame), view)).toEqual(['New metadata']);
  });

  test('has nothing that covers text', () => {
    expect(
      problemsIn(
        open.filter(({ index, commandNumber }) => open[index + 1]?.commandNumber !== commandNumber),
      ),
    ).toEqual([]);
  });
});

test('a link that fails in one direction has an arrow, which turns with that direction', async () => {
  const directions = [];
  for (const [from, to] of [
    [1, 'controller'],
    ['controller', 1],
  ] as const) {
    const frames = await clusterFrames({
      ...SIX,
      commands: [{ type: 'setLink', from, to, state: 'cut' }],
    });
    const { links } = clusterPictureOf(momentAt(frames, (frame) => frame === frames.at(-1)));
    directions.push(defined(links[0]?.direction));
  }
  // The wire runs down from broker 1's sign to the controller.
  expect(directions).toEqual([270, 90]);
});
