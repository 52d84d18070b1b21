/**
 * A fetch leaves the follower's empty slot, passes the other rows in the gutter, and waits on that follower's bar. A copy of the
 * record drops onto it, and the follower pulls it home.
 *
 *     leader    [a][b][c]
 *               ======(fetch)──╮
 *     follower  [a][b][ ]──────╯
 */
import { bottomOf, square, type Point, type Size } from '../../../ui/layout/geometry';
import type { Content, Fetch, Link } from '../content/content';
import { emptySlot, RECORDS } from '../marks/logs';
import { LAYERS, type Mark, type Placing } from '../marks/mark';
import { arrowhead, count, fetchCarrier, fetchWidth, innerWire, port } from '../marks/network';
import { epochColour, ORIGIN, rect } from '../marks/shapes';
import type { Artboard } from './artboards';
import { ORDER, targetOf } from './picture';
import { rowOf, type Grid, type PlacedRow } from './rows';
import { laneX } from './wires';

type Way = readonly [home: Point, lane: Point, turn: Point, dock: Point];

function wayOf(
  follower: PlacedRow,
  source: PlacedRow,
  { offset, isOpen }: { offset: number; isOpen: boolean },
  grid: Grid,
): Way {
  const x = laneX(follower, source, grid, isOpen);
  const barY = source.barYs.get(follower.broker);
  // A broker that does not lead has no bars, so a fetch stops at the edge of its row.
  const inset = Math.min(14 * grid.art.k, source.base / 4);
  const y = barY ?? (follower.y > source.y ? bottomOf(source.box) - inset : source.box.y + inset);
  return [
    { x: grid.slotX(follower.next), y: follower.y },
    { x, y: follower.y },
    { x, y },
    { x: barY === undefined ? x : grid.slotX(offset), y },
  ];
}

/** The copy that a request or response carries. It lies over its carrier, and a batch is a stack. */
export function copyMark(
  art: Artboard,
  placing: Placing,
  record: NonNullable<Fetch['record']>,
  size: Size,
): Mark {
  const copy = RECORDS[record.state](art, placing, {
    value: record.value,
    epoch: record.epoch,
    ...size,
  });
  const box = { x: -size.width / 2, y: -size.height / 2, width: size.width, height: size.height };
  const [shift, radius] = [record.isStack ? 4 * art.k : 0, size.height * 0.22];
  const under = [
    rect({ ...box, x: box.x + shift, y: box.y - shift }, radius, {
      fill: 'card',
      stroke: record.isStack ? epochColour(record.epoch) : 'card',
      strokeWidth: 1.5,
    }),
    rect(box, radius, { fill: 'card' }),
  ];
  return { ...copy, layer: LAYERS.indexOf('copies'), shapes: [...under, ...copy.shapes] };
}

export function fetchMarks(
  content: Content,
  grid: Grid,
): { marks: readonly Mark[]; wires: ReadonlyMap<number, readonly Point[]> } {
  const wires = new Map<number, readonly Point[]>();
  const { first, slots } = content.window;
  const marks = content.links.flatMap((link) => {
    const [follower, source] = [rowOf(grid, link.broker), rowOf(grid, link.peer)];
    if (!link.isFetched || follower === undefined || source === undefined) return [];
    // Records that were just truncated still lie in the slot from which the next fetch leaves.
    const hasSlot = follower.records.every(({ selection }) => selection !== null);
    const own = content.fetches.filter(
      ({ requester, receiver, at, isResponse }) =>
        requester === link.broker &&
        receiver === link.peer &&
        (hasSlot || isResponse || at === 'receiver'),
    );
    const known = source.bars.find((bar) => bar.follower === link.broker)?.to;
    const way = wayOf(
      follower,
      source,
      { offset: own[0]?.offset ?? known ?? follower.next, isOpen: link.state === 'open' },
      grid,
    );
    // While the user has scrolled back, the ends of the logs are out of view.
    const hasHome = follower.next < first + slots;
    const reaches = (side: Fetch['at']): boolean =>
      hasHome &&
      own.some(
        ({ at, isTraced, isStuck, record }) =>
          (at === side && !(isStuck && record !== null && side === 'requester')) ||
          (side === 'requester'
            ? isTraced && at === 'receiver' && !isStuck
            : record !== null && !isStuck),
      );
    const edge = grid.edgeX(Infinity);
    const points = [
      { ...way[0], x: edge },
      way[1],
      way[2],
      { ...way[3], x: Math.max(way[3].x, edge) },
    ] as const;
    const slot = { ...way[0], x: way[0].x + grid.record.width / 2 };
    const start = reaches('requester') ? slot : points[0];
    const parts = {
      gutter: points,
      ...(reaches('requester') && { home: [points[0], slot] }),
      ...(reaches('receiver') && { bar: [points[3], way[3]] }),
    };
    wires.set(link.broker, points);
    const [fetch] = own;
    const colour = fetch?.record ? epochColour(fetch.record.epoch) : undefined;
    const at = (name: string, point: Point) => ({ key: `${name} ${link.broker}`, ...point });
    return [
      ...Object.entries(parts).map(([part, corners]) =>
        innerWire(grid.art, at(`fetch wire ${part} ${link.peer}`, ORIGIN), {
          points: corners,
          state: link.state,
          isIdle: link.isIdle,
          busy: colour,
        }),
      ),
      ...((source.barYs.has(link.broker) && source.bars.length > 0) || reaches('receiver')
        ? []
        : [port(grid.art, at('fetch port', points[3]), null)]),
      ...(hasHome && follower.state !== 'down' && hasSlot
        ? [
            emptySlot(grid.art, at(`slot ${follower.next}`, way[0]), {
              ...grid.record,
              colour: colour ?? 'ink3',
            }),
          ]
        : []),
      ...(fetch && link.state === 'open'
        ? [directionOf(fetch, link, { way, start, colour }, grid)]
        : []),
      ...(hasHome
        ? own.flatMap((each, place) =>
            carrierMarks(each, way, {
              grid,
              source,
              isCovered:
                own.slice(0, place).some((other) => other.at === each.at) ||
                waitingWith(each, content, grid).indexOf(each) > 0,
              number: waitingWith(each, content, grid).length,
            }),
          )
        : []),
    ];
  });
  return { marks, wires };
}

/** The fetches that rest at the same edge of a row without bars, where they are one mark with a count. */
function waitingWith(fetch: Fetch, { fetches }: Content, grid: Grid): readonly Fetch[] {
  const source = rowOf(grid, fetch.receiver);
  if (fetch.at !== 'receiver' || source?.barYs.size !== 0) return [];
  const isBelow = ({ requester }: Fetch): boolean => (rowOf(grid, requester)?.y ?? 0) > source.y;
  return fetches.filter(
    (other) =>
      other.at === 'receiver' &&
      other.receiver === fetch.receiver &&
      isBelow(other) === isBelow(fetch),
  );
}

/** A request's arrow points along the gutter towards the leader, and a response's into the follower's slot. */
function directionOf(
  fetch: Fetch,
  { broker }: Link,
  { way, start, colour }: { way: Way; start: Point; colour: string | undefined },
  { art, rows }: Grid,
): Mark {
  const [, lane, turn] = way;
  const up = Math.sign(turn.y - lane.y);
  const key = `direction ${broker} ${fetch.isResponse}`;
  return fetch.isResponse
    ? arrowhead(
        art,
        { key, x: start.x + 5 * art.k, y: start.y },
        { angle: 180, colour: colour ?? 'ink3' },
      )
    : arrowhead(
        art,
        {
          key,
          x: lane.x,
          y: lane.y + up * Math.min(Math.abs(turn.y - lane.y) / 2, (rows[0]?.base ?? 0) * 0.36),
        },
        { angle: 90 * up, colour: 'ink3' },
      );
}

function carrierMarks(
  fetch: Fetch,
  way: Way,
  given: { grid: Grid; source: PlacedRow; isCovered: boolean; number: number },
): readonly Mark[] {
  const { grid, source, isCovered, number } = given;
  const { art, density, record: slot } = grid;
  const { k, small } = art;
  const { key, record, isDelivered } = fetch;
  // Records that a follower has not taken wait outside its log, where they cannot be mistaken for stored ones.
  const stop = fetch.at === 'receiver' ? 3 : fetch.isStuck && record !== null ? 1 : 0;
  const hasBar = source.barYs.has(Number(fetch.requester));
  const isAtEdge = stop === 3 && !hasBar;
  const edge = Math.min(source.base / 2, source.base >= 88 * k ? Infinity : small);
  const low = Math.min(
    small + 9 * k,
    stop < 3 ? slot.height - 2 : hasBar ? density.bar - (density.bar > small + 6 ? 3 : 1) : edge,
  );
  const look = {
    sign: record === null ? fetch.sign : '',
    epoch: record === null ? fetch.epoch : null,
  };
  // In its slot, a fetch must leave the link's sign in view.
  const widest = stop === 0 ? Math.max(grid.pitch, 3.7 * small) : Infinity;
  const pill = {
    width: low >= small + 2 ? Math.min(widest, fetchWidth(look, art)) : isAtEdge ? low : 1.8 * low,
    height: low,
  };
  const size =
    record === null || stop === 3
      ? pill
      : stop === 0
        ? slot
        : square(Math.min(slot.height, 32 * k));
  // A fetch that is wider than its slot begins where the slot does. At the edge of a row, it ends at its wire.
  const from = stop === 1 ? grid.left + art.gutter.laneX : way[stop].x;
  const x = from + (isAtEdge ? low - size.width : Math.max(0, size.width - grid.pitch + 4 * k)) / 2;
  const placing = { ...way[stop], x, way, stop, opacity: isCovered ? 0 : 1 };
  const target = isDelivered
    ? undefined
    : targetOf(fetch, size, { testId: 'fetch', order: ORDER.message, group: 'messages' });
  const carrier = fetchCarrier(
    art,
    { key, ...placing, enters: { ...way[0], stop: 0 }, target },
    {
      ...size,
      tone: fetch.tone,
      isStuck: fetch.isStuck,
      isBacking: record !== null,
      ...look,
    },
  );
  const beside = {
    key: `${key} count`,
    x: x - size.width / 2 - small,
    y: placing.y + Math.sign(placing.y - source.y) * 10 * k,
  };
  const counted = number > 1 && !isCovered ? [count(art, beside, number)] : [];
  if (record === null) return [carrier, ...counted];
  const inset = isDelivered ? 0 : Math.min(8 * k, size.height / 6);
  const copy = {
    width:
      stop === 0
        ? size.width - inset
        : Math.min(
            size.width - inset,
            Math.max(size.height * 1.3, small * 0.7 * record.value.length + 6),
          ),
    height: size.height - inset,
  };
  const original = {
    x: grid.slotX(fetch.offset),
    y: source.y,
    scale: slot.height / copy.height,
    stop: 3,
  };
  return [
    carrier,
    ...counted,
    copyMark(
      art,
      { key: `${key} copy ${fetch.offset}`, ...placing, enters: original },
      record,
      copy,
    ),
  ];
}
