/**
 * A fetch leaves the follower's empty slot, passes the other rows in the gutter, and waits on that follower's bar. A copy of the
 * record drops onto it, and the follower pulls it home.
 *
 *     leader    [a][b][c]
 *               ======(fetch)──╮
 *     follower  [a][b][ ]──────╯
 */
import { sort } from 'd3';
import { bottomOf, square, type Point, type Size } from '../../../ui/layout/geometry';
import type { Content, Fetch } from '../content/content';
import { emptySlot, RECORDS } from '../marks/logs';
import { LAYERS, type Mark, type Placing } from '../marks/mark';
import { arrowhead, fetchCarrier, fetchWidth, innerWire, port } from '../marks/network';
import { epochColour, ORIGIN, rect } from '../marks/shapes';
import type { Artboard } from './artboards';
import { ORDER, targetOf } from './picture';
import { opacityOf } from './wires';
import { rowOf, type Grid, type PlacedRow } from './rows';

type Way = readonly [home: Point, lane: Point, turn: Point, dock: Point];

/** The y at which a follower's wire meets its source. A broker that does not lead has no bars, so a fetch stops at the edge of its row. */
function dockY(follower: PlacedRow, source: PlacedRow, { k }: Artboard): number {
  const inset = Math.min(14 * k, source.base / 4);
  const edge = follower.y > source.y ? bottomOf(source.box) - inset : source.box.y + inset;
  return source.barYs.get(follower.broker) ?? edge;
}

/** Each fetched link with its lane. A shorter wire lies further in. The last lane takes all that remain, and those without a bar. */
function lanesOf({ links }: Content, grid: Grid) {
  const { lanes } = grid.art.gutter;
  const spans = links.flatMap((link) => {
    const [follower, source] = [rowOf(grid, link.broker), rowOf(grid, link.peer)];
    if (!link.isFetched || follower === undefined || source === undefined) return [];
    const y = dockY(follower, source, grid.art);
    return {
      link,
      follower,
      source,
      y,
      top: Math.min(y, follower.y),
      bottom: Math.max(y, follower.y),
      lane: -1,
    };
  });
  for (const span of sort(spans, ({ top, bottom }) => bottom - top)) {
    const beside = spans.filter(({ top, bottom }) => top <= span.bottom && bottom >= span.top);
    const free = 1 + Math.max(...beside.map(({ lane }) => lane));
    span.lane = Math.min(
      lanes.length - 1,
      span.source.barYs.has(span.link.broker) ? free : Infinity,
    );
  }
  return spans.map((span) => ({ ...span, x: grid.left + (lanes[span.lane] ?? 0) }));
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
  const { art } = grid;
  const wires = new Map<number, readonly Point[]>();
  const marks = lanesOf(content, grid).flatMap(({ link, follower, source, x, y }) => {
    // Records that were just truncated still lie in the slot from which the next fetch leaves.
    const hasSlot = follower.records.every(({ state }) => state !== 'truncated');
    // While the user has scrolled back, the ends of the logs are out of view.
    const isInView = follower.next < content.window.first + content.window.slots;
    const own = content.fetches.filter(
      ({ requester, receiver, at, isResponse }) =>
        isInView &&
        requester === link.broker &&
        receiver === link.peer &&
        (hasSlot || isResponse || at === 'receiver'),
    );
    const [fetch] = own;
    const known = source.bars.find((bar) => bar.follower === link.broker)?.to ?? null;
    const hasBar = source.barYs.has(link.broker);
    const offset = fetch?.offset ?? known ?? source.next;
    const way: Way = [
      // A log that ends before the window has words in its first slots.
      { x: grid.slotX(follower.note === null ? follower.next : Infinity), y: follower.y },
      { x, y: follower.y },
      { x, y },
      { x: hasBar ? grid.slotX(offset) : x, y },
    ];
    const [home, lane, turn, dock] = way;
    const hasHome = isInView && follower.note === null && follower.state !== 'down';
    const edge = grid.edgeX(Infinity);
    const start = {
      ...home,
      x: hasHome ? home.x + ((hasSlot ? 1 : -1) * grid.record.width) / 2 : edge,
    };
    const end = hasBar ? { ...dock, x: grid.edgeX(offset) + 9 * art.k } : dock;
    // A fetch that cannot leave takes the place of its slot.
    const isBlocked = own.some(
      (each) => each.isStuck && each.at === 'requester' && !each.isResponse,
    );
    wires.set(link.broker, [
      { ...home, x: edge },
      lane,
      turn,
      { ...dock, x: Math.max(dock.x, edge) },
    ]);
    const colour = fetch?.record ? epochColour(fetch.record.epoch) : undefined;
    const at = (name: string, point: Point) => ({ key: `${name} ${link.broker}`, ...point });
    return [
      innerWire(
        art,
        { ...at(`fetch wire ${link.peer}`, ORIGIN), opacity: opacityOf(link) },
        {
          points: [start, lane, turn, end],
          state: link.state,
          isIdle: link.isIdle,
          busy: colour,
          isQuiet: link.state === 'open' && colour === undefined,
        },
      ),
      ...(hasBar ? [] : [port(art, at('fetch port', dock), null)]),
      ...(hasHome && hasSlot && !isBlocked
        ? [
            emptySlot(art, at(`slot ${follower.next}`, home), {
              ...grid.record,
              colour: colour ?? 'ink3',
            }),
          ]
        : []),
      // A fetch with its leader epoch is too wide to leave room for an arrow.
      ...(fetch &&
      link.state === 'open' &&
      !link.isIdle &&
      (fetch.isResponse || !hasBar || fetch.epoch === null)
        ? [directionOf(fetch, { way, start, colour }, grid)]
        : []),
      ...own.flatMap((each) =>
        carrierMarks(each, way, { grid, source, isCovered: isCovered(each, content, grid) }),
      ),
    ];
  });
  return { marks, wires };
}

/** Of the fetches in one place, only the first is seen. At the edge of a row without bars, the arrow alone shows that one waits. */
function isCovered(fetch: Fetch, { fetches }: Content, grid: Grid): boolean {
  const placeOf = ({ requester, receiver, at }: Fetch): string => {
    const source = rowOf(grid, receiver);
    return at === 'receiver' && source?.barYs.has(Number(requester)) === false
      ? `edge ${receiver} ${(rowOf(grid, requester)?.y ?? 0) > source.y}`
      : `${at} ${requester} ${receiver}`;
  };
  const place = placeOf(fetch);
  if (fetch.isWaiting && place.startsWith('edge')) return true;
  return fetches.find((other) => placeOf(other) === place) !== fetch;
}

/** A request's arrow points at the place where it waits, and a response's into the follower's slot. */
function directionOf(
  fetch: Fetch,
  {
    way: [, lane, turn, dock],
    start,
    colour = 'ink3',
  }: { way: Way; start: Point; colour: string | undefined },
  { art, pitch, density }: Grid,
): Mark {
  const { k } = art;
  const key = `direction ${fetch.requester} ${fetch.isResponse}`;
  if (fetch.isResponse)
    return arrowhead(art, { key, x: start.x + 5 * k, y: start.y }, { angle: 180, colour });
  const side = Math.sign(lane.y - turn.y);
  if (dock.x === lane.x)
    return arrowhead(
      art,
      { key, x: lane.x, y: dock.y + side * 12 * k },
      { angle: -90 * side, colour, size: 18 * k },
    );
  const width = fetchWidth(fetch, art);
  const x = dock.x + Math.max(width / 2, width - pitch / 2 + 2 * k) + 6 * k;
  return arrowhead(
    art,
    { key, x, y: dock.y },
    { angle: 180, colour, size: Math.min(18 * k, 1.4 * density.bar) },
  );
}

function carrierMarks(
  fetch: Fetch,
  way: Way,
  given: { grid: Grid; source: PlacedRow; isCovered: boolean },
): readonly Mark[] {
  const { grid, source } = given;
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
    stop < 3 ? slot.height - 2 : hasBar ? density.bar - (density.bar > small + 6 ? 4 : 1) : edge,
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
  const onBar = {
    width: Math.min(pill.width, Math.max(1.3 * low, 0.7 * small * (record?.value.length ?? 0) + 6)),
    height: low,
  };
  const isBeforeSlot = stop === 0 && record !== null && !isDelivered;
  const home = isBeforeSlot ? square(Math.min(slot.height, grid.pitch - 14 * k)) : slot;
  const size =
    record === null ? pill : { 0: home, 1: square(Math.min(slot.height, 32 * k)), 3: onBar }[stop];
  // A fetch that is wider than its slot begins where the slot does. At the edge of a row, it ends at its wire.
  // Records that are about to arrive lie between two slots, so that they seem to have no offset.
  const from = isBeforeSlot ? Math.min(way[0].x + 1.5 * grid.pitch, way[1].x + 6 * k) : way[stop].x;
  const x = from + (isAtEdge ? low - size.width : Math.max(0, size.width - grid.pitch + 4 * k)) / 2;
  const placing = { ...way[stop], x, way, stop, opacity: given.isCovered ? 0 : 1 };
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
  if (record === null) return [carrier];
  const inset = isDelivered || stop === 3 ? 0 : Math.min(8 * k, size.height / 6);
  const copy = { width: size.width - inset, height: size.height - inset };
  const original = {
    x: grid.slotX(fetch.offset),
    y: source.y,
    scale: slot.height / copy.height,
    stop: 3,
  };
  return [
    carrier,
    copyMark(
      art,
      { key: `${key} copy ${fetch.offset}`, ...placing, enters: original },
      record,
      copy,
    ),
  ];
}
