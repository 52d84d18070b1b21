// Plays the lessons of the course that use the stage, at ten positions on the way to every frame.

import { cumsum, min, pairs, range } from 'd3';
import { describe, expect, test } from 'vitest';
import { scenarios } from '../../../../content/catalogue';
import { defined } from '../../../../core/testing/defined';
import { sampled } from '../../../../testing/sweep';
import type { FrameData } from '../../../../worker/protocol';
import { grow } from '../../../ui/layout/geometry';
import { centerOf } from './labels';
import { phoneStageHeight } from './layout';
import { SIGN_RADIUS } from './links';
import { corridorOf } from './paths';
import { isFree } from './spots';
import { calloutsIn, coveredIn, momentsTo, squeezedIn, standingMarks } from './testing/motion';
import { DESKTOP, framesOf, momentAt, pictureOf, type Size } from './testing/pictures';

const LAPTOP = { width: 1280, height: 443 };
const PROJECTOR = { width: 1280, height: 520, scale: 20 / 14 };
const PHONE = { width: 390, height: phoneStageHeight(3), phone: true };
const SIZES = Object.entries({ laptop: LAPTOP, projector: PROJECTOR, phone: PHONE });
/** The lesson that CI plays at each size, from 0. */
const SAMPLES: Record<string, number> = { laptop: 3, projector: 6, phone: 7 };
const course = scenarios.filter(({ chapter }) => chapter === 'The course').map(({ id }) => id);
const partOne = course.slice(0, 10);
const lessons = [...partOne, 'reading-from-a-follower', 'moving-a-replica'];

const stillOf = (frame: FrameData, size: Size) =>
  pictureOf({ before: null, frame, progress: 1 }, size);
const stopsOf = (frames: readonly FrameData[]) =>
  frames.filter(({ index, passage }) => index === (passage?.to.index ?? 0));

function problemsOfMotion(frames: readonly FrameData[], stops: readonly FrameData[], size: Size) {
  const problems = new Set<string>();
  for (const [at, to] of stops.slice(1).entries()) {
    const from = defined(stops[at]);
    const [first, last] = [stillOf(from, size), stillOf(to, size)];
    const inStills = [first, last].flatMap((still) => [
      ...standingMarks(still),
      ...still.flights.map(({ messageId }) => `message ${messageId}`),
    ]);
    const moments = frames
      .slice(from.index + 1, to.index + 1)
      .flatMap((frame) => momentsTo(frames, frame));
    let known = calloutsIn(first);
    for (const moment of [...moments, { before: null, frame: to, progress: 1 }]) {
      const picture = pictureOf(moment, size);
      const added = [...calloutsIn(picture)].filter((callout) => !known.has(callout));
      known = calloutsIn(picture);
      const found = [
        ...coveredIn(picture),
        ...squeezedIn(picture),
        ...standingMarks(picture)
          .filter((mark) => !inStills.includes(mark))
          .map((mark) => `${mark} is in neither still`),
        ...(added.length > 2 ? [`new at once: ${added.join(', ')}`] : []),
      ];
      for (const problem of found) problems.add(`frame ${moment.frame.index}: ${problem}`);
    }
  }
  return [...problems];
}

describe.each(SIZES)('on a %s', (name, given) => {
  const sizeFor = ([first]: readonly FrameData[]): Size =>
    given === PHONE
      ? { ...given, height: phoneStageHeight(defined(first).view.brokers.length) }
      : given;

  test.each(sampled(lessons, 12, SAMPLES[name]))(
    'nothing in %s covers text, or appears only for the motion',
    async (id) => {
      const frames = await framesOf(id);
      expect(stopsOf(frames).at(-1)).toBe(frames.at(-1));
      expect(problemsOfMotion(frames, stopsOf(frames), sizeFor(frames))).toEqual([]);
    },
  );

  test.each(sampled(lessons, 12, 1))('nothing covers text when %s is free play', async (id) => {
    const frames = await framesOf(id, { isFreePlay: true });
    const covered = frames
      .slice(1)
      .flatMap((frame) =>
        momentsTo(frames, frame).flatMap((moment) =>
          coveredIn(pictureOf(moment, sizeFor(frames))).map(
            (problem) => `frame ${frame.index}: ${problem}`,
          ),
        ),
      );
    expect([...new Set(covered)]).toEqual([]);
  });
});

test('the checks notice a mark that is in neither still, and a record over a name', async () => {
  const frames = await framesOf('follower-leaves-the-isr');
  const ends = [defined(frames[0]), defined(frames[24])];
  expect(problemsOfMotion(frames, ends, LAPTOP).join()).toContain(
    'link-label 3 is in neither still',
  );
  const picture = pictureOf(momentAt(frames, ({ event }) => event.type === 'RecordsAppended', 0.2));
  const flight = defined(picture.flights[0]);
  const box = { ...defined(picture.lanes[0]?.head[0]), width: 30, height: 30 };
  const flights = [{ ...flight, cargo: { ...defined(flight.cargo), box } }];
  expect(coveredIn({ ...picture, flights })).toContain('record a covers Broker 1');
});

test.each(lessons)(
  'the steps of %s share one layout, have no empty card and show every fault',
  async (id) => {
    const stops = stopsOf(await framesOf(id));
    const signs = new Map<string, number>();
    const places = stops.map((frame) => {
      const { cards, lanes, columns, links } = stillOf(frame, LAPTOP);
      const own = cards.filter(({ name }) => !name.startsWith('metric'));
      expect(own.filter(({ rows }) => rows.length === 0)).toEqual([]);
      const endsOf = (all: readonly { from: unknown; to: unknown }[]) =>
        new Set(all.map(({ from, to }) => [from, to].map(String).sort().join()));
      expect(endsOf(links)).toEqual(endsOf(frame.view.links));
      for (const { key, state, sign } of links) {
        expect(sign.y).toBeCloseTo(signs.get(key + state) ?? sign.y);
        signs.set(key + state, sign.y);
      }
      // A record is 56 wide where nothing is known of the run.
      if (partOne.includes(id)) expect(columns.cellWidth).toBeGreaterThanOrEqual(1.3 * 56);
      const corners = [...own.map(({ box }) => box), ...lanes.map(({ head }) => defined(head[0]))];
      return [columns.x, columns.pitch, ...corners.flatMap(({ x, y }) => [x, y])].join();
    });
    expect(new Set(places).size).toBe(1);
  },
);

test('the crown travels from the old leader to the new one', async () => {
  const frames = await framesOf('leader-failover');
  const heights = Array.from({ length: 101 }, (_, at) => {
    const moment = momentAt(frames, ({ view }) => view.partition.leader === 2, at / 100);
    return defined(pictureOf(moment).crown).y;
  });
  const [first, second] = stillOf(defined(frames[0]), DESKTOP).lanes.map(({ box }) => box.y);
  expect(defined(heights.at(-1)) - defined(heights[0])).toBeCloseTo(
    defined(second) - defined(first),
  );
  expect(heights).toEqual(heights.toSorted((one, other) => one - other));
  expect(new Set(heights).size).toBeGreaterThan(5);
});

test.each(sampled(lessons, 6))('no record of %s jumps from one frame to the next', async (id) => {
  const frames = await framesOf(id);
  const moves = frames.slice(1, -1).flatMap((frame) => {
    const [before = null, next = frame] = [frames[frame.index - 1], frames[frame.index + 1]];
    const isStop = frame.passage?.to.index === frame.index;
    const was = pictureOf({ before, frame, progress: isStop ? 1 : 0.99999 }).flights;
    return pictureOf({ before: frame, frame: next, progress: 0 }).flights.flatMap(
      ({ key, cargo }) => {
        const earlier = was.find((flight) => flight.key === key)?.cargo;
        if (!cargo || !earlier) return [];
        const [from, to] = [centerOf(earlier.box), centerOf(cargo.box)];
        const distance = Math.round(Math.hypot(to.x - from.x, to.y - from.y));
        return { frame: frame.index, distance };
      },
    );
  });
  expect(moves).not.toEqual([]);
  expect(moves.filter(({ distance }) => distance > 18)).toEqual([]);
});

test.each(sampled(lessons, 6))('no label of a message hops in %s', async (id) => {
  const frames = await framesOf(id);
  const labelsAt = (index: number, progress: number) => {
    const moment = { before: frames[index - 1] ?? null, frame: defined(frames[index]), progress };
    return pictureOf(moment, LAPTOP).flights.flatMap(({ label }) => label ?? []);
  };
  const moves = frames.slice(1, -1).flatMap(({ index, transition, passage, event }) => {
    const ends = Array.from(cumsum(transition.phases, ({ durationMs }) => durationMs));
    const last = labelsAt(index, 1 - 1e-6);
    const still = passage?.to.index === index ? labelsAt(index, 1) : last;
    // An arrow follows the end of a log that is truncated.
    const within = event.type === 'LogTruncated' ? [] : ends.slice(0, -1);
    return [
      ...within.map((ms) =>
        [-1e-6, 1e-6].map((by) => labelsAt(index, ms / transition.durationMs + by)),
      ),
      [last, still],
      [still, labelsAt(index + 1, 0)],
    ].flatMap(([was = [], is = []]) =>
      is.flatMap(({ box, testId, lines: [line] }) => {
        // A request that is rejected becomes another mark, which makes room for the error.
        const same = was.filter(
          (each) => each.testId === testId && each.lines[0]?.text === line?.text,
        );
        const distance = min(same, (each) => Math.hypot(each.box.x - box.x, each.box.y - box.y));
        return distance === undefined ? [] : { index, text: line?.text, distance };
      }),
    );
  });
  expect(moves).not.toEqual([]);
  expect(moves.filter(({ distance }) => distance > 30)).toEqual([]);
});

test('the ISR’s label moves with its outline', async () => {
  const frames = await framesOf('leader-failover');
  const heights = range(101).map((at) => {
    const { labels } = pictureOf(
      momentAt(frames, ({ view }) => view.partition.leader === 2, at / 100),
    );
    return centerOf(defined(labels.find(({ key }) => key === 'isr')).box).y;
  });
  expect(defined(heights.at(-1)) - defined(heights[0])).toBeGreaterThan(100);
  expect(Math.max(...pairs(heights, (one, next) => Math.abs(next - one)))).toBeLessThan(20);
});

test('a replica that a reassignment has removed says where its records went', async () => {
  const frames = await framesOf('moving-a-replica');
  const { labels } = pictureOf(
    momentAt(frames, ({ event }) => event.type === 'ReplicaDeleted', 0.99),
  );
  expect(labels.map(({ key }) => key)).toContain('replica-deleted 3');
});

test.each(['follower-leaves-the-isr', 'deposed-leader-is-fenced', 'log-truncation'])(
  'on a phone, no arrow of %s runs through a fault’s sign',
  async (id) => {
    const stops = stopsOf(await framesOf(id)).filter(({ view }) => view.links.length > 0);
    expect(stops).not.toEqual([]);
    const crossed = stops.filter((frame) => {
      const { links, flights } = stillOf(frame, PHONE);
      const lines = flights.flatMap(({ arrow }) =>
        arrow.parts.flatMap((part) => corridorOf(part, 1)),
      );
      return links.some(
        ({ sign }) => !isFree(grow({ ...sign, width: 0, height: 0 }, SIGN_RADIUS - 2), lines),
      );
    });
    expect(crossed.map(({ index }) => index)).toEqual([]);
  },
);

test('a produced record enters the slot only if it is appended', async () => {
  const frames = await framesOf('retries-and-idempotence');
  const entersOnTheWayTo = (at: number) =>
    defined(
      pictureOf(momentAt(frames, ({ index }) => index === at, 0.2)).flights.find(
        ({ cargo }) => cargo,
      )?.cargo,
    ).slot !== null;
  // The first is a retry that the leader recognizes.
  expect([51, 55].map(entersOnTheWayTo)).toEqual([false, true]);
});
