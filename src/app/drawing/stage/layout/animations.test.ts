// The four animations, read from the pictures alone. Every time is computed playing time.
import { range } from 'd3';
import { describe, expect, test } from 'vitest';
import { bottomOf, boxAt, rightOf } from '../../../ui/layout/geometry';
import type { Command } from '#core/command';
import { defined } from '#core/testing/defined';
import { modelOf } from '#models/index';
import type { FrameData } from '#worker/protocol/index';
import { boundaryX } from './columns';
import { centerOf, intersects } from './labels';
import { phoneStageHeight } from './layout';
import { pointAlong } from './paths';
import {
  DESKTOP,
  framesOf,
  framesOfRun,
  momentAt,
  pictureOf,
  picturesIn,
  type Drawn,
} from './testing/pictures';
import { errorsIn } from './testing/problems';
import { trailsTo } from './trails';

const PHONE = { width: 390, height: phoneStageHeight(3), phone: true };
const SAMPLES = 10;
const produce = (value: string): Command => ({ type: 'produce', acks: 'all', values: [value] });
const wait = (ms: number): Command => ({ type: 'advanceClock', ms });
const kafka = (...commands: Command[]) =>
  framesOfRun(
    'kafka',
    { ...modelOf('kafka').defaultConfig, replicaLagTimeMaxMs: 10_000 },
    commands,
  );
const stillAt = (frames: readonly FrameData[], index: number, size = DESKTOP) =>
  pictureOf({ before: null, frame: defined(frames.at(index)), progress: 1 }, size);

type Playback = readonly (Drawn & { ms: number })[];

/** The pictures from the first of some frames to the last, each with its playing time. */
function played(frames: readonly FrameData[]): Playback {
  let ms = 0;
  return frames.slice(1).flatMap((frame, place) =>
    frame.transition.phases.flatMap(({ durationMs }, phase) => {
      const pictureAt = picturesIn({ before: defined(frames[place]), frame, phase });
      return range(1, SAMPLES + 1).map((step) => ({
        ...pictureAt(step / SAMPLES),
        ms: (ms += durationMs / SAMPLES),
      }));
    }),
  );
}

/** The values that something takes, without repeats. */
function courseOf<Value>(pictures: Playback, read: (picture: Drawn) => Value): Value[] {
  return pictures.map(read).filter((value, at, all) => at === 0 || value !== all[at - 1]);
}

/** Each of these things changes, and has stopped by the time that the next begins. */
function expectChain(pictures: Playback, chain: Record<string, (picture: Drawn) => unknown>) {
  let endedAt = 0;
  for (const [name, read] of Object.entries(chain)) {
    const values = pictures.map(read);
    const changes = values.flatMap((value, at) => (at > 0 && value !== values[at - 1] ? at : []));
    expect(changes[0], name).toBeGreaterThanOrEqual(endedAt);
    endedAt = defined(changes.at(-1));
  }
}

const fetchOf = ({ fetches }: Drawn, from: number | string) =>
  fetches.find(({ key }) => key.startsWith(`Fetch ${from} `));
const barOf = ({ progress }: Drawn, id: number) =>
  defined(progress.find(({ follower }) => follower === id));
const lineOf = ({ watermarks }: Drawn) =>
  defined(watermarks.find(({ flag }) => flag?.look === 'flag'));
const laneOf = ({ lanes }: Drawn, id: number) =>
  defined(lanes.find(({ brokerId }) => brokerId === id));
const proposalOf = ({ requests }: Drawn) =>
  requests.find(({ key }) => key.startsWith('AlterPartition'));
const comparedIn = ({ comparisons }: Drawn) =>
  comparisons[0]?.texts
    .slice(0, 3)
    .map(({ text }) => text)
    .join(' ');
const errorIn = (picture: Drawn) => errorsIn(picture)[0];

/** Where a fetch is and what it holds, whenever it is at either end of its line. */
function stopsOf(pictures: Playback, follower: number) {
  const atEnds = pictures.filter(
    (each) => fetchOf(each, follower)?.reach === 1 || fetchOf(each, follower)?.reach === 0,
  );
  return courseOf(atEnds, (each) => {
    const { reach, batch } = defined(fetchOf(each, follower));
    return `${reach === 1 ? 'leader' : 'home'} ${batch?.text ?? 'empty'}`;
  });
}

describe('a fetch is a pull', () => {
  test.each([
    ['leader-and-followers', 'a', ['leader empty']],
    ['how-a-record-is-committed', 'a,b', ['home empty', 'leader empty']],
  ])('%s opens with the requests setting out', async (id, records, rest) => {
    const frames = await framesOf(id);
    const first = stillAt(frames, 0);
    expect(fetchOf(first, 2)?.line[0]).toEqual(centerOf(defined(laneOf(first, 2).slot)));
    expect(stopsOf([{ ...first, ms: 0 }, ...played(frames.slice(0, 13))], 2)).toEqual([
      'home empty',
      'leader empty',
      `leader ${records}`,
      `home ${records}`,
      ...rest,
    ]);
  });

  test('an idle minute is one waiting request, whenever the clock stops', async () => {
    const frames = await kafka(...range(260).map(() => wait(2)), wait(60_000));
    expect(
      new Set(frames.map(({ view }) => view.messages.some(({ kind }) => kind === 'FetchReply'))),
    ).toContain(true);
    expect(courseOf(played(frames), (each) => fetchOf(each, 3)?.reach)).toEqual([1]);
  });

  test('MiniKafka’s never waits', async () => {
    const frames = await framesOf('shrink-recover-fence');
    expect(frames.flatMap(({ index }) => stillAt(frames, index).fetches)).toEqual([]);
    expect(stopsOf(played(frames), 2)).toEqual([
      'home empty',
      'leader empty',
      'leader one',
      'home one',
    ]);
  });

  test.each([
    ['lost', false],
    ['held', true],
  ] as const)('a %s one stops at the fault, in its follower’s row', async (state, holds) => {
    const still = stillAt(
      await kafka({ type: 'disconnect', node: 3, peer: 1, holds }, produce('a'), wait(100)),
      -1,
    );
    const fetch = defined(fetchOf(still, 3));
    const sign = defined(still.links.find((link) => link.state === 'cut'));
    const place = pointAlong(fetch.line, fetch.reach);
    expect(fetch.state).toBe(state);
    expect(Math.hypot(place.x - sign.x, place.y - sign.y)).toBeLessThan(60);
    for (const point of [place, sign])
      expect(intersects(boxAt(point, { width: 1, height: 1 }), laneOf(still, 3).box)).toBe(true);
  });

  test('a response that a paused follower cannot read stops short of its log', async () => {
    const still = stillAt(await kafka({ type: 'pause', node: 3 }, produce('a'), wait(100)), -1);
    const fetch = defined(fetchOf(still, 3));
    expect(fetch).toMatchObject({ state: 'held', batch: { text: 'a' } });
    expect(fetch.reach).toBeGreaterThan(0);
    expect(fetch.reach).toBeLessThan(0.5);
  });

  test('one that a leader is about to answer as it steps down is not lost', async () => {
    const frames = await kafka({ type: 'shutdown', broker: 1 }, wait(200));
    expect(frames.some(({ event }) => event.type === 'FetchAnswered' && event.error !== null)).toBe(
      true,
    );
    expect(
      frames.flatMap(({ transition }) => transition.flights.map(({ state }) => state)),
    ).not.toContain('lost');
  });

  test('a lost one does not wait for the slow read of another', async () => {
    const frames = await kafka(
      { type: 'disconnect', node: 3, peer: 1 },
      wait(600),
      { type: 'slowLogDir', broker: 1, delayMs: 3_000 },
      produce('a'),
      wait(100),
    );
    expect(stillAt(frames, -1).fetches.map(({ state }) => state)).toEqual(['waiting', 'lost']);
  });

  test('a leader that is cut off has one sign for its followers, in its own row, and its responses stay behind that', async () => {
    const still = stillAt(
      await kafka({ type: 'disconnect', node: 1, holds: true }, produce('a'), wait(600)),
      -1,
    );
    const signs = still.links.filter(({ state }) => state === 'cut');
    expect(signs.map(({ y }) => y < laneOf(still, 2).box.y)).toEqual([true, true]);
    expect(still.fetches).toMatchObject([2, 3].map(() => ({ state: 'held', reach: 1 })));
  });

  test('a consumer’s waits at the high watermark', async () => {
    const still = stillAt(await framesOf('retries-and-idempotence'), -1);
    const { line, width, state } = defined(fetchOf(still, 'client'));
    expect(state).toBe('waiting');
    expect(Math.abs(pointAlong(line, 1).x - lineOf(still).x)).toBeLessThan(width / 2);
  });
});

describe('the high watermark is a minimum', () => {
  test('the fetch arrives, the bar grows, the line moves, the record turns solid, and the acknowledgement leaves', async () => {
    const frames = await kafka(produce('a'), wait(10));
    const stored = frames.findLastIndex(({ event }) => event.type === 'FollowerFetched');
    expectChain(played(frames.slice(stored)), {
      fetch: (each) => fetchOf(each, 3)?.reach,
      bar: (each) => barOf(each, 3).box.width,
      line: (each) => lineOf(each).x,
      record: (each) => laneOf(each, 1).cells[0]?.solid,
      acknowledgement: ({ requests }) => requests[0]?.x,
    });
  });

  test.each(['follower-leaves-the-isr', 'follower-rejoins-the-isr', 'how-a-record-is-committed'])(
    'at each step of %s, the line is at the shortest bar that counts',
    async (id) => {
      const frames = await framesOf(id);
      const stills = frames.flatMap(({ index, passage, staging }) =>
        passage?.to.index === index && !staging.withheld.includes('highWatermark')
          ? stillAt(frames, index)
          : [],
      );
      expect(stills.length).toBeGreaterThan(3);
      for (const still of stills) {
        const ends = still.progress.flatMap(({ state, box }) =>
          state === 'outside' ? [] : rightOf(box),
        );
        expect(lineOf(still).x).toBeCloseTo(Math.min(...ends));
      }
    },
  );

  test('the bars of a deposed leader stay amber', async () => {
    const { progress } = stillAt(await framesOf('log-truncation'), 28);
    expect(progress.filter(({ leader }) => leader === 1).map(({ state }) => state)).toEqual([
      'slowest',
      'slowest',
    ]);
  });

  test('the line says when the minimum holds it', async () => {
    const still = stillAt(await framesOf('acks-and-min-isr'), -1);
    expect(lineOf(still).flag?.lines[0]?.text).toBe('High watermark 3 waits for 2 in sync');
  });

  test('and never in a version of Kafka in which it does not', async () => {
    const frames = await framesOf('minimal-commit-below-min-isr');
    const flags = frames.flatMap(({ index }) =>
      stillAt(frames, index).watermarks.flatMap(({ flag }) => flag?.tone ?? []),
    );
    expect(new Set(flags)).toEqual(new Set(['ink']));
  });

  test('a follower’s own moves only after a response has brought it', async () => {
    const pictures = played(await kafka(produce('a'), wait(600)));
    const hasMoved = (each: Drawn) =>
      each.watermarks.find(({ brokerId }) => brokerId === 2)?.x !== boundaryX(each.columns, 0);
    expect(fetchOf(defined(pictures[pictures.findIndex(hasMoved) - 1]), 2)).toMatchObject({
      highWatermark: 1,
      reach: 0,
    });
  });
});

describe.each([2, 3])('the ISR and broker %i', (id) => {
  const cutOff: Command[] = [
    { type: 'disconnect', node: id, peer: 1, holds: true },
    produce('a'),
    wait(10),
    wait(16_000),
  ];
  const gapAbove = (each: Drawn) => laneOf(each, id).box.y - bottomOf(laneOf(each, id - 1).box);
  const ringOf = ({ labels }: Drawn) => labels.find(({ testId }) => testId === 'lag')?.ring;
  /** Follows the proposal until it has reached the gate, or from when it has left it. */
  const way = (pictures: Playback, direction: 'out' | 'back') => {
    const atGate = Math.max(...pictures.map((each) => proposalOf(each)?.x ?? 0));
    const turn = pictures.findIndex((each) => proposalOf(each)?.x === atGate);
    return (each: Drawn) => {
      const isOut = pictures.indexOf(each as Playback[number]) <= turn;
      return isOut === (direction === 'out') && (proposalOf(each)?.x ?? 0) < atGate - 10
        ? proposalOf(each)?.x
        : atGate;
    };
  };

  test('it lets go, one movement after the other', async () => {
    const pictures = played(await kafka(...cutOff));
    expectChain(pictures, {
      ring: ringOf,
      proposal: way(pictures, 'out'),
      enclosure: ({ enclosure }) => enclosure,
      response: (each) =>
        barOf(each, id).state === 'outside' ? 'heard' : way(pictures, 'back')(each),
      line: (each) => lineOf(each).x,
    });
    const firstWith = (matches: (each: Drawn) => boolean) => defined(pictures.find(matches));
    expect(firstWith(({ gates }) => gates[0]?.open === 1).enclosure).toBe(pictures[0]?.enclosure);
    expect(proposalOf(firstWith((each) => barOf(each, id).state === 'outside'))?.state).toBe(
      'delivered',
    );
    expect(
      firstWith((each) => ringOf(each) === 1).ms -
        firstWith((each) => ringOf(each) !== undefined).ms,
    ).toBeGreaterThan(4_000);
    expect(gapAbove(defined(pictures.at(-1)))).toBeGreaterThan(gapAbove(defined(pictures[0])) + 10);
  });

  test('it takes back', async () => {
    const frames = await kafka(...cutOff, { type: 'reconnect', node: id, peer: 1 }, wait(100));
    const pictures = played(frames.filter(({ commandNumber }) => commandNumber > cutOff.length));
    expectChain(pictures, {
      bar: (each) => barOf(each, id).box.width,
      proposal: way(pictures, 'out'),
      enclosure: ({ enclosure }) => enclosure,
    });
    expect(pictures.at(-1)?.enclosure).toBe(stillAt(frames, 0).enclosure);
    expect(courseOf(pictures, comparedIn)).toEqual([undefined, '0 = 0', undefined]);
  });
});

describe('a rejection is a comparison', () => {
  test.each([
    ['deposed-leader-is-fenced', 'AlterPartitionAnswered', 'FENCED_LEADER_EPOCH', '0 < 1', '0'],
    ['deposed-leader-is-fenced', 'FetchAnswered', 'FENCED_LEADER_EPOCH', '0 < 1', '0'],
    ['shrink-recover-fence', 'ProduceRejected', 'FENCED_LEADER_EPOCH', '0 < 1', '0'],
    ['shrink-recover-fence', 'ProduceRejected', 'NOT_ENOUGH_REPLICAS', '1 < 2', undefined],
    ['acks-and-min-isr', 'ProduceRejected', 'NOT_ENOUGH_REPLICAS', '1 < 2', undefined],
  ])('%s, %s: %s because %s', async (id, type, error, compared, epoch) => {
    const frames = await framesOf(id);
    const { frame } = momentAt(
      frames,
      ({ event }) => event.type === type && 'error' in event && event.error === error,
    );
    const { key } = defined(frame.transition.flights.find(({ check }) => check?.error === error));
    const { from, to } = defined(frame.passage);
    const pictures = played(frames.slice(from.index, to.index + 1));
    const markIn = ({ requests, fetches }: Drawn) =>
      [...requests, ...fetches].find((each) => each.key === key);
    const epochs = courseOf(
      pictures.filter(markIn),
      (each) => markIn(each)?.texts.find(({ shape }) => shape === 'epoch')?.text,
    );
    expect(epochs).toEqual([epoch]);
    const meets = defined(pictures.find((each) => comparedIn(each) === compared));
    expect(defined(pictures.find((each) => errorIn(each) === error)).ms - meets.ms).toBeGreaterThan(
      1_000,
    );

    const distanceIn = (picture: Drawn) => {
      const [mark, gate] = [defined(markIn(picture)), defined(picture.gates.at(-1))];
      return Math.hypot(mark.x - gate.x, mark.y - gate.y);
    };
    expect(distanceIn(stillAt(frames, to.index))).toBeGreaterThan(distanceIn(meets) + 15);
    for (const still of [stillAt(frames, to.index), stillAt(frames, to.index, PHONE)])
      expect([comparedIn(still), errorIn(still)]).toEqual([compared, error]);
  });

  test('on a phone, the controller’s error lies on no other broker', async () => {
    const still = stillAt(await framesOf('deposed-leader-is-fenced'), 37, PHONE);
    expect(defined(still.comparisons[0]).box.y).toBeGreaterThan(bottomOf(laneOf(still, 3).box) - 5);
  });

  test('before the course has epochs, the gate opens without numbers', async () => {
    const pictures = played((await framesOf('follower-leaves-the-isr')).slice(26, 29));
    expect([pictures.at(-1)?.gates[0]?.open, courseOf(pictures, comparedIn)]).toEqual([
      1,
      [undefined],
    ]);
  });

  test.each(['minimal-commit-below-min-isr', 'idempotent-retry', 'deposed-leader-is-fenced'])(
    'after the append in %s, only the response fails',
    async (id) => {
      const moment = momentAt(await framesOf(id), ({ event }) => event.type === 'ProduceFailed');
      const [before, after] = [pictureOf({ ...moment, progress: 0 }), pictureOf(moment)];
      expect(after.requests.filter(({ key }) => key.startsWith('Produce'))).toMatchObject([
        { form: 'sign', tone: 'bad', batch: null },
      ]);
      expect(laneOf(after, 1).cells).toEqual(laneOf(before, 1).cells);
    },
  );
});

test('a record that makes the log scroll moves along with the others', async () => {
  const frames = await kafka(
    { type: 'produce', acks: 'all', values: range(20).map(String) },
    wait(10),
    produce('z'),
    wait(2),
  );
  const pictures = played(frames.filter(({ commandNumber }) => commandNumber > 2)).filter((each) =>
    laneOf(each, 1).cells.some(({ text }) => text === 'z'),
  );
  const distances = pictures.map((each) => {
    const [last = 0, added = 0] = ['19', 'z'].map(
      (value) => centerOf(defined(laneOf(each, 1).cells.find(({ text }) => text === value)).box).x,
    );
    return Math.round(added - last);
  });
  expect(new Set(distances)).toEqual(new Set([pictures[0]?.columns.pitch]));
});

test('with reduced motion, a trail leads from the producer to the broker that has just got its record', async () => {
  const moment = momentAt(
    await kafka(produce('a'), wait(2)),
    ({ event }) => event.type === 'RecordsAppended',
  );
  const still = pictureOf(moment);
  const ends = trailsTo(moment, still.layout).map((trail) => [trail[0], trail.at(-1)]);
  expect(ends.map((points) => points.map((point) => Math.round(point?.x ?? NaN)))).toEqual([
    [rightOf(still.layout.producer), laneOf(still, 1).box.x].map(Math.round),
  ]);
});
