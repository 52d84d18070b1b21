// Every thing has its place: in random sandbox runs with one to six brokers, at several sizes, with and without controls, and in both languages.
import { range } from 'd3';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { loadLanguage } from '#i18n/load';
import { choose, ENGLISH } from '#i18n/texts';
import { IS_FULL } from '#testing/sweep';
import type { FrameData } from '#worker/protocol/index';
import type { Command } from '#core/command';
import type { Flight } from '#core/flight';
import { defined } from '#core/testing/defined';
import { bottomOf, rightOf } from '../../../ui/layout/geometry';
import { boundaryX } from './columns';
import type { ControlNeeds } from './controls';
import { isBetween } from './faults';
import { intersects } from './labels';
import { phoneStageHeight } from './layout';
import { pointAlong } from './paths';
import {
  DESKTOP,
  framesOf,
  pictureOf,
  sandboxFrames,
  stageOf,
  type Size,
} from './testing/pictures';
import { crossingsIn, missingFrom, overflowsOf, problemsOf } from './testing/problems';

/** Besides the frames with a rejection or at the end of a step, every so many are checked. */
const STRIDE = IS_FULL ? 3 : 23;

const CONTROLS: ControlNeeds = {
  size: 30,
  brokers: 'icons',
  producer: 3,
  controller: 1,
  isHigh: false,
  hasMinimum: true,
  hasLinks: true,
};

function sizesFor(brokers: number): Record<string, Size> {
  return {
    laptop: DESKTOP,
    projector: { width: 1280, height: 520, scale: 20 / 14 },
    phone: { width: 390, height: phoneStageHeight(brokers), phone: true },
    'monitor with controls': { width: 1440, height: 540, controls: { ...CONTROLS, isHigh: true } },
    'laptop with controls': { width: 1280, height: 400, controls: CONTROLS },
    'projector with controls': { width: 1280, height: 520, scale: 20 / 14, controls: CONTROLS },
    'tablet with controls': { width: 1180, height: 480, controls: { ...CONTROLS, size: 44 } },
  };
}

function problemsIn(frames: readonly FrameData[], size: Size): readonly string[] {
  const stage = stageOf(size);
  return frames.flatMap((frame) => {
    const { index, subject, transition } = frame;
    const isRejection = transition.flights.some(
      ({ check, state }) => check?.error && state !== 'failed',
    );
    if (index % STRIDE !== 0 && !subject.isNamed && !isRejection) return [];
    const before = frames[index - 1] ?? null;
    const still = stage({ before, frame, phase: transition.phases.length })(1);
    const moving = transition.phases.flatMap((_, phase) => {
      const pictureAt = stage({ before, frame, phase }, true);
      return [0.3, 0.45, 0.6].flatMap((share) => overflowsOf(pictureAt(share)));
    });
    return [
      ...problemsOf(still),
      ...missingFrom(still, frame),
      ...crossingsIn(still, frame),
      ...moving,
    ].map((problem) => `frame ${index}: ${problem}`);
  });
}

describe.each(['en', 'zh'] as const)('in %s', (language) => {
  beforeAll(async () => {
    choose(await loadLanguage(language));
  });
  afterAll(() => {
    choose(ENGLISH);
  });

  const runs = range(IS_FULL ? 48 : 6).map((seed) => ({
    brokers: (seed % 6) + 1,
    seed: 2 * seed + Number(language === 'zh'),
  }));
  test.each(runs)(
    'nothing overlaps, leaves its box, passes a fault or is left out with $brokers brokers and seed $seed',
    async ({ brokers, seed }) => {
      const frames = await sandboxFrames(brokers, seed);
      const found = Object.entries(sizesFor(brokers)).flatMap(([name, size]) =>
        problemsIn(frames, size).map((problem) => `${name}, ${problem}`),
      );
      expect(found).toEqual([]);
    },
  );
});

const wait = (ms: number): Command => ({ type: 'advanceClock', ms });

async function lastFrameOf(commands: readonly Command[], brokers = [1, 2, 3]): Promise<FrameData> {
  return defined((await framesOf('slow-follower', { commands, brokers, isFreePlay: true })).at(-1));
}

const stillOf = (frame: FrameData, size = DESKTOP) =>
  pictureOf({ before: null, frame, progress: 1 }, size);

describe('controls', () => {
  const freeAt = (frame: FrameData, size: Size) =>
    stillOf(frame, size).controls.flatMap(({ key, isFree }) => (isFree ? key : []));

  test.each(Object.entries(sizesFor(3)).filter(([, { controls }]) => controls))(
    'every thing has room for them on a %s',
    async (_, size) => {
      const things = ['producer', 'isr', 'broker 1', 'broker 2', 'broker 3', 'controller'];
      expect(freeAt(await lastFrameOf([wait(10)]), size)).toEqual(things);
    },
  );

  test('a phone shows them after a tap, and a picture without them has no place for any', async () => {
    const frame = await lastFrameOf([wait(10)]);
    const phone = { width: 390, height: 560, phone: true, controls: { ...CONTROLS, size: 44 } };
    expect([stillOf(frame, phone).controls.length, freeAt(frame, phone)]).toEqual([6, []]);
    expect([stillOf(frame).controls, stillOf(frame).links]).toEqual([[], []]);
  });

  test.each([2, 3, 6])(
    'each link whose wire is drawn has a handle or a sign, with %i brokers',
    async (brokers) => {
      const frames = (await sandboxFrames(brokers, brokers)).filter(
        ({ index }) => index % STRIDE === 0,
      );
      const without = frames.flatMap((frame) => {
        const { wires, links } = stillOf(frame, { ...DESKTOP, controls: CONTROLS });
        return wires
          .filter(
            ({ state, ends = [] }) =>
              state === 'open' && !links.some((link) => isBetween(link, ends)),
          )
          .map(({ key }) => `frame ${frame.index}: ${key}`);
      });
      expect(without).toEqual([]);
    },
  );
});

describe('wires', () => {
  test('those in use are always drawn, and another while it is faulty', async () => {
    const keysAfter = async (...commands: Command[]) =>
      stillOf(await lastFrameOf([...commands, wait(10)]))
        .wires.map(({ key }) => key)
        .sort();
    const usual = [
      'consumer 1',
      'controller 1',
      'controller 2',
      'controller 3',
      'fetch 2 1',
      'fetch 3 1',
      'producer 1',
    ];
    expect(await keysAfter()).toEqual(usual);
    expect(await keysAfter({ type: 'disconnect', node: 2, peer: 3 })).toEqual([
      ...usual,
      'side 3 2',
    ]);
  });

  test('both clients share one sign, on the part of their way that they share', async () => {
    const { links, wires } = stillOf(
      await lastFrameOf([{ type: 'disconnect', node: 1, peer: 'client' }]),
    );
    expect(links).toMatchObject([{ state: 'cut' }]);
    const ends = wires
      .filter(({ state }) => state === 'cut')
      .map(({ line }) => pointAlong(line, 1).y);
    expect(ends).toEqual([links[0]?.y, links[0]?.y]);
  });

  test.each([
    [1, 'controller', -1],
    ['controller', 1, 1],
  ] as const)(
    'a link that fails from %s to %s has an arrow the other way',
    async (from, to, side) => {
      const { links } = stillOf(await lastFrameOf([{ type: 'setLink', from, to, state: 'cut' }]));
      const { direction = NaN, description } = defined(links.find(({ state }) => state === 'cut'));
      expect(Math.sign(Math.cos((direction * Math.PI) / 180))).toBe(side);
      expect(description).not.toContain('Disconnected');
    },
  );
});

test('a proposal that a cut link keeps at home is a note in its leader’s row', async () => {
  const write: Command = { type: 'produce', acks: 'all', values: ['a'] };
  const commands = [wait(1_000), { type: 'disconnect', node: 1 } as const, write, wait(60_000)];
  const frames = await framesOf('slow-follower', { commands, isFreePlay: true });
  const { labels } = stillOf(
    defined(frames.find(({ event }) => event.type === 'IsrChangeProposed')),
  );
  expect(labels.find(({ key }) => key === 'unsent-proposal 1')?.tooltip).toBe(
    'Proposes ISR {1}, but cannot send it',
  );
});

test.each([2, 3, 4, 5, 6])('%i brokers fill the height of the stage', async (count) => {
  const frame = await lastFrameOf([wait(10)], range(1, count + 1));
  for (const size of [DESKTOP, defined(sizesFor(count)['projector'])]) {
    const { lanes, layout } = stillOf(frame, size);
    const height = bottomOf(defined(lanes.at(-1)).box) - defined(lanes[0]).box.y;
    expect(height / layout.height).toBeGreaterThan(0.72);
  }
});

test('a long log is true wherever its window is', async () => {
  const values = range(14).map(String);
  const last = await lastFrameOf([{ type: 'produce', acks: '1', values }, wait(2_000)]);
  for (const size of Object.values(sizesFor(3)))
    for (const from of range(12)) {
      const picture = stillOf({ ...last, held: { from, to: from + 16 } }, size);
      const { lanes, watermarks, progress, columns } = picture;
      expect(problemsOf(picture)).toEqual([]);
      for (const { brokerId, edges } of lanes) {
        const own = watermarks.find((each) => each.brokerId === brokerId && each.bottom > each.top);
        const named = edges.find(({ key }) => key === 'after')?.highWatermark;
        const isShown = columns.end >= values.length;
        expect([own?.x, named]).toEqual(
          isShown ? [boundaryX(columns, 14), undefined] : [undefined, 14],
        );
        expect(edges.some(({ key }) => key === 'before')).toBe(columns.first > 0);
      }
      if (columns.end < values.length)
        for (const { box } of progress)
          expect(rightOf(box)).toBeGreaterThan(boundaryX(columns, columns.end));
    }
});

test('a blocked fetch stays on its side of the fault wherever the window is', async () => {
  const write: Command = { type: 'produce', acks: '1', values: range(14).map(String) };
  const cut: Command = { type: 'disconnect', node: 3, peer: 1, holds: true };
  const commands = [write, wait(2_000), cut, wait(40_000)];
  const frames = await framesOf('slow-follower', { commands, isFreePlay: true });
  const blocked = frames.filter(({ transition }) =>
    transition.flights.some(({ state }) => state === 'held'),
  );
  expect(blocked.length).toBeGreaterThan(0);
  for (const size of Object.values(sizesFor(3)))
    for (const frame of blocked)
      for (const from of [0, 5, 11]) {
        const picture = stillOf({ ...frame, held: { from, to: from + 16 } }, size);
        expect([...problemsOf(picture), ...crossingsIn(picture, frame)]).toEqual([]);
      }
});

test('the essay’s five records and their slot fit a phone', async () => {
  const last = await lastFrameOf([
    { type: 'produce', acks: '1', values: range(5).map(String) },
    wait(2_000),
  ]);
  const frame = { ...last, held: { from: 0, to: 6 }, staging: { ...last.staging, longestLog: 5 } };
  const { columns } = stillOf(frame, { width: 378, height: 480, phone: true });
  expect([columns.first, columns.end]).toEqual([0, 6]);
});

test('lesson 7’s proposal stays a card, and its comparison stands at the controller, at every size', async () => {
  const frames = await framesOf('deposed-leader-is-fenced');
  const frame = defined(
    frames.find(
      ({ subject, transition }) =>
        subject.isNamed && transition.flights.some(({ check }) => check?.error),
    ),
  );
  const high = { width: 390, height: 624, phone: true };
  for (const size of [...Object.values(sizesFor(3)), high]) {
    const { requests, comparisons, layout } = stillOf(frame, size);
    expect(requests.find(({ tone }) => tone === 'bad')?.texts[0]?.text).toBe('AlterPartition');
    const { box, texts } = defined(comparisons[0]);
    expect(intersects(box, defined(layout.comparison))).toBe(true);
    expect(texts.map(({ text }) => text)).toEqual(
      expect.arrayContaining(['broker 1', 'controller']),
    );
  }
});

test.each([
  ['Fetch', 'fetches'],
  ['Produce', 'requests'],
  ['ProduceReply', 'requests'],
] as const)('one %s that stands for three shows that count', async (kind, list) => {
  const frames = await framesOf('retries-and-idempotence');
  const flightIn = ({ transition }: FrameData) =>
    transition.phases
      .flatMap(({ flights }) => flights)
      .find(({ message }) => message.kind === kind);
  const frame = defined(frames.find(flightIn));
  const flights: Flight[] = [
    { ...defined(flightIn(frame)), state: 'moving', progress: 0.5, check: null, count: 3 },
  ];
  const picture = stillOf({ ...frame, transition: { ...frame.transition, flights } });
  expect(picture[list].flatMap(({ texts }) => texts.map(({ text }) => text))).toContain('×3');
});
