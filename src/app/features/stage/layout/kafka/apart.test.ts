import { describe, expect, test } from 'vitest';
import { kafkaFrames, scenarioIds } from '../../../../../worker/testing/opened';
import type { Moment } from '../../../../run/moment';
import { logEnd } from '../cells';
import { logGrid } from '../columns';
import { enclosurePath } from '../enclosure';
import { phoneStageHeight } from '../layout';
import { bottomOf, grow, rightOf, type Box, type Point } from '../../../../ui/layout/geometry';
import { textWidth } from '../../../../ui/layout/text';
import { followerStateMark } from './follower-state';
import { kafkaLayout, type KafkaLayout } from './layout';
import { produceRequestsMark } from './produce-requests';
import { kafkaTags } from './tags';
import { linkStates, trafficOf } from './traffic';
import { watermark } from './watermarks';
import type { MessageText } from './message-paths/payload';
import { SIGN, METADATA_UPDATES } from './message-paths/routes';
import { messagePathMarks, type MessagePathMark } from './message-paths';

type Named = readonly [name: string, box: Box];

/** At 1280x720 with the list, without it and presenting; a phone. */
function layoutsOf(brokers: readonly number[]): readonly KafkaLayout[] {
  return [
    { width: 704, height: 398, phone: false },
    { width: 944, height: 398, phone: false },
    { width: 1280, height: 480, scale: 1.6, phone: false },
    { width: 390, height: phoneStageHeight(brokers.length), phone: true },
  ].map((size) => kafkaLayout({ ...size, brokers }));
}

function meet(one: Box, other: Box): boolean {
  const across = one.x < rightOf(other) && other.x < rightOf(one);
  return across && one.y < bottomOf(other) && other.y < bottomOf(one);
}

function meetings(some: readonly Named[], others: readonly Named[]): readonly string[] {
  return some.flatMap(([name, box]) =>
    others.filter(([, at]) => at !== box && meet(box, at)).map(([other]) => `${name} / ${other}`),
  );
}

function letters({ x, y, text, anchor }: MessageText, k: number): Named {
  const width = textWidth(text, { size: 11 * k });
  const left = x - { start: 0, middle: width / 2, end: width }[anchor];
  return [text, { x: left, y: y - 8.5 * k, width, height: 10.4 * k }];
}

function around(one: Point, other: Point, by: number): Box {
  const corner = { x: Math.min(one.x, other.x), y: Math.min(one.y, other.y) };
  const size = { width: Math.abs(one.x - other.x), height: Math.abs(one.y - other.y) };
  return grow({ ...corner, ...size }, by);
}

/** All that wait at one door have one sign. */
function signsOf(wires: readonly MessagePathMark[], k: number): readonly Named[] {
  const signs = new Map<string, Box>();
  for (const { key, look, gap, bars, lost, slips } of wires) {
    for (const [name, at] of Object.entries({ bars, cross: look === 'cut' ? gap : lost })) {
      if (at === null) continue;
      signs.set(`${name} ${at.x.toFixed(2)} ${at.y.toFixed(2)}`, around(at, at, SIGN * k));
    }
    if (slips !== null)
      signs.set(key, {
        ...slips,
        width: METADATA_UPDATES.width * k,
        height: METADATA_UPDATES.height * k,
      });
  }
  return [...signs];
}

function amongMessages(moment: Moment, layout: KafkaLayout): readonly string[] {
  const k = layout.scale;
  const { wires, more } = messagePathMarks(
    moment,
    layout,
    produceRequestsMark(moment.frame, layout, []).rows,
  );
  const records = wires.flatMap(({ cells }) => cells.map(({ text, box }): Named => [text, box]));
  const written = [
    ...wires.flatMap(({ words, under }) => [words, under].filter((line) => line !== null)),
    ...more.map((count) => ({ ...count, anchor: 'middle' as const })),
  ]
    .map((line) => letters(line, k))
    .concat(records);
  const lines = wires.flatMap(({ way }) =>
    way.slice(1).map((to, index): Named => ['a line', around(way[index] ?? to, to, k)]),
  );
  const panels: Named[] = [
    ...layout.lanes.map(({ box }): Named => ['a lane', box]),
    ['the ledger', layout.promises],
    ['the controller', layout.controller],
    ['the edge', { x: layout.width - 2 * k, y: 0, width: 100, height: layout.height }],
  ];
  const marks = [...written, ...signsOf(wires, k)];
  return [
    ...meetings(marks, [...marks, ...panels]),
    ...meetings(written, lines),
    ...meetings(records, headsOnTracks(wires, k)),
    ...mistaken(wires, k),
    ...folded(moment, wires),
    ...alongOutline(moment, wires, layout),
  ];
}

/** The broad ends of heads that point up or down, with their outline and a little air. */
function headsOnTracks(wires: readonly MessagePathMark[], k: number): readonly Named[] {
  return wires.flatMap(({ done, label }): Named[] => {
    const [before, tip] = done.slice(-2);
    if (tip === undefined || before?.x !== tip.x || label.includes('client')) return [];
    const base = { x: tip.x, y: tip.y - Math.sign(tip.y - before.y) * 7 * k };
    return [['a head', around(base, base, 6 * k)]];
  });
}

/** Heads in one place, and words that do not select their own message alone. */
function mistaken(wires: readonly MessagePathMark[], k: number): readonly string[] {
  const heads = wires.flatMap(({ done }) =>
    done.slice(-1).map((tip): Named => ['a head', around(tip, tip, 2 * k)]),
  );
  const astray = wires.filter((wire) => {
    const lines = [wire.words, wire.under].flatMap((line) =>
      line === null ? [] : [letters(line, k)[1]],
    );
    return (
      wire.message !== null &&
      [...lines, ...wire.cells.map(({ box }) => box)].some((box) =>
        wires.some((other) => other.reach.some((part) => meet(part, box)) !== (other === wire)),
      )
    );
  });
  return [
    ...meetings(heads, heads),
    ...astray.map(({ key }) => `the words of ${key} select another`),
  ];
}

/** Links, and messages that a frame sends, holds or ends, without a row. */
function folded(moment: Moment, wires: readonly MessagePathMark[]): readonly string[] {
  const news = trafficOf(moment).filter(
    ({ message, state }) =>
      state === 'lost' ||
      state === 'arrived' ||
      moment.before?.view.messages.every(
        ({ id, dueMs }) => id !== message.id || dueMs !== message.dueMs,
      ),
  );
  return [...news, ...linkStates(moment.frame.view)]
    .filter(({ key }) => wires.every((wire) => wire.key !== key))
    .map(({ key }) => `${key} is folded`);
}

function alongOutline(
  { frame }: Moment,
  wires: readonly MessagePathMark[],
  layout: KafkaLayout,
): readonly string[] {
  const corners = enclosurePath(frame.view.partition.isr, layout).match(/(?<=Q)[\d.]+/g) ?? [];
  const edge = Math.max(...corners.map(Number));
  return wires
    .filter(({ way }) => way.slice(1, -1).some(({ x }) => Math.abs(x - edge) < 3 * layout.scale))
    .map(() => 'a track / the ISR');
}

function inLanes(moment: Moment, layout: KafkaLayout): readonly string[] {
  const grid = logGrid(moment, layout);
  const tags = kafkaTags(moment, layout)
    .flatMap(({ isrTab, pills }) => (isrTab === null ? pills : [isrTab, ...pills]))
    .map(({ box }): Named => ['a tag', grow(box, layout.scale)]);
  return layout.lanes.flatMap((lane) => {
    const mark = watermark({ moment, layout, lane, grid });
    const covered = mark === null ? [] : meetings([[mark.text, mark.label]], tags);
    const end = logEnd({ moment, layout, lane, grid });
    const book = followerStateMark(moment, layout, lane);
    if (end === null || book === null) return covered;
    const room = book.ring.x - book.ring.r - end.textX - 10 * layout.scale;
    const tight = end.lines.filter(
      ({ text }) => textWidth(text, { size: layout.font, mono: true }) > room,
    );
    return [...covered, ...tight.map(({ text }) => `${text} / the book`)];
  });
}

describe.each([
  { on: 'its own brokers', brokers: undefined },
  { on: 'five brokers', brokers: [1, 2, 3, 4, 5] },
])('nothing covers words or signs in any frame of a scenario on $on', ({ brokers }) => {
  test.each(scenarioIds('kafka'))('%s', { timeout: 60_000 }, async (scenarioId) => {
    const frames = await kafkaFrames(scenarioId, brokers);
    const layouts = layoutsOf(frames[0]?.view.brokers.map(({ brokerId }) => brokerId) ?? []);
    const found = frames.flatMap((frame, index) => {
      const moment = { before: frames[index - 1] ?? null, frame, progress: 1 };
      return layouts.flatMap((layout) =>
        [
          ...amongMessages(moment, layout),
          ...amongMessages({ ...moment, progress: 0.5 }, layout),
          ...inLanes(moment, layout),
        ].map((what) => `frame ${index} in ${layout.width} px: ${what}`),
      );
    });
    expect(found).toEqual([]);
  });
});
