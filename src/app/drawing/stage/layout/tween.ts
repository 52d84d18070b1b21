/**
 * Every picture between two keyframes. A keyframe is plain data, and this is the only code that moves it:
 *
 *     from   [{ key: 'a', x: 0, text: 'one' }, { key: 'b', x: 5 }]
 *     to     [{ key: 'a', x: 8, text: 'two' }]
 *     0.25   [{ key: 'a', x: 2, text: 'one' }, { key: 'b', x: 5, opacity: 0.5 }]
 *
 * - Lengths and shares are interpolated. Any other value, such as a text or an offset, changes half-way.
 * - The members of a list are paired by their `key`, or else by their place.
 * - A mark with a `line` follows that from one `reach` to the other.
 * - A mark that only one keyframe has fades in or out.
 * - Whatever is equal in both stays the same object, so its nodes are not touched.
 *
 * The result is made once for a phase. Each value that differs is a getter that asks for the time, so a paint updates only
 * the attributes that read one.
 */
import { clamp, phase, type Box, type Point } from '../../../ui/layout/geometry';
import { between } from './between';
import { pointAlong, type Path } from './paths';

/** What any mark can say about its motion. */
export interface Tweened<Mark = object> {
  /** Absent for 1. */
  readonly opacity?: number;
  /** How it differs before it has appeared, and once it has gone. */
  readonly enters?: Partial<Mark>;
  readonly leaves?: Partial<Mark>;
  /** How far its way bends from a straight line, as a share of the distance. */
  readonly bend?: Point;
  /** Its size grows before its words change, and shrinks after that, so that they never leave it. */
  readonly holdsWords?: boolean;
}

const CONTINUOUS = new Set([
  ...['x', 'y', 'width', 'height', 'top', 'bottom', 'size', 'fontSize', 'scale', 'angle'],
  ...['reach', 'open', 'ring', 'bar', 'load', 'lit', 'counted', 'highWatermarkX'],
]);
/** Where records turn solid, they do so after everything else has moved, in the rest of the time. */
const SOLID_FROM = 0.62;
/** Any other movement ends a little early, which is the pause before its effect. */
const PAUSE_FROM = 0.92;

type Fields = Record<string, unknown>;

/** Each is from 0 to 1. */
interface Clock {
  readonly moved: () => number;
  readonly solid: () => number;
  readonly switchesAt: number;
  movesUntil: number;
}

/** `share` tells how much of the phase has passed. `isLinear` is for phases that continue each other, as those of a countdown do. */
export function tween<Picture extends object>(given: {
  from: Picture;
  to: Picture;
  share: () => number;
  isLinear?: boolean;
  /** How far things have moved when the other values change. */
  switchesAt?: number;
}): { picture: Picture; moved: () => number } {
  const { from, to, share, isLinear = false, switchesAt = 0.5 } = given;
  const clock: Clock = {
    moved: () => (isLinear ? share() : phase(share(), { from: 0, to: clock.movesUntil })),
    solid: () => phase(share(), { from: SOLID_FROM, to: 1 }),
    switchesAt,
    movesUntil: PAUSE_FROM,
  };
  return {
    picture: fieldsBetween(from as Fields, to as Fields, clock) as Picture,
    moved: clock.moved,
  };
}

export function withGetter<Mark extends object>(
  mark: Mark,
  name: string,
  get: () => unknown,
): Mark {
  return Object.defineProperty(mark, name, { get, enumerable: true, configurable: true });
}

function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null;
}

function isMark(value: unknown): value is Fields {
  return isFields(value) && ('x' in value || 'box' in value || 'key' in value);
}

/** `to` itself if nothing differs. */
function fieldsBetween(from: Fields, to: Fields, clock: Clock): Fields {
  if (from === to) return to;
  let made = to;
  for (const name in { ...from, ...to }) {
    const value = valueBetween(from[name], to[name], name, clock);
    if (value === to[name]) continue;
    if (made === to) made = { ...to };
    if (typeof value === 'function') withGetter(made, name, value as () => unknown);
    else made[name] = value;
  }
  if (made === to) return to;
  if (to['holdsWords'] === true) {
    const parts = isFields(to['box'])
      ? [from, to, made].map((each) => each['box'])
      : [from, to, made];
    const [start, end, box] = parts as [Box, Box, Box];
    if (box !== end)
      holdWords(box, { from: start, to: end, isCentred: box === (made as object) }, clock);
  }
  const [start, end] = [from, to] as [Fields & Travelling, Fields & Travelling];
  const detour = detourOf(start, end, made as Fields & Travelling);
  if (detour !== null)
    for (const axis of ['x', 'y'] as const)
      withGetter(made, axis, () => {
        const moved = clock.moved();
        return between({ from: start[axis], to: end[axis] }, moved) + detour(moved)[axis];
      });
  return made;
}

type Travelling = Point & Tweened & { readonly line?: Path; readonly reach?: number };

/** How far a mark is from the straight line between its two places. It is 0 at both ends. */
function detourOf(
  from: Travelling,
  to: Travelling,
  now: Travelling,
): ((moved: number) => Point) | null {
  const { bend, line } = to;
  if (bend !== undefined) {
    const distance = Math.hypot(to.x - from.x, to.y - from.y);
    return (moved) => {
      const bulge = distance * 4 * moved * (1 - moved);
      return { x: bend.x * bulge, y: bend.y * bulge };
    };
  }
  if (
    line === undefined ||
    from.reach === undefined ||
    to.reach === undefined ||
    from.reach === to.reach
  )
    return null;
  const reach = { from: from.reach, to: to.reach };
  return (moved) => {
    const own = now.line?.slice(0, line.length) ?? line;
    const [start, end, point] = [reach.from, reach.to, between(reach, moved)].map((each) =>
      pointAlong(own, each),
    ) as [Point, Point, Point];
    return {
      x: point.x - between({ from: start.x, to: end.x }, moved),
      y: point.y - between({ from: start.y, to: end.y }, moved),
    };
  };
}

/** Makes a box as large as the larger of two while its words change. The edge or the middle that stays in place still does. */
function holdWords(box: Box, ends: { from: Box; to: Box; isCentred: boolean }, clock: Clock): void {
  for (const [place, side] of [
    ['x', 'width'],
    ['y', 'height'],
  ] as const) {
    const size = { from: ends.from[side], to: ends.to[side] };
    if (size.from === size.to) continue;
    const time = size.to > size.from ? { from: 0, to: clock.switchesAt } : { from: 0.5, to: 1 };
    const now = (): number => between(size, phase(clock.moved(), time));
    withGetter(box, side, now);
    if (ends.isCentred) continue;
    const start = { from: ends.from[place], to: ends.to[place] };
    const anchor = clamp((start.from - start.to) / (size.to - size.from), { min: 0, max: 1 });
    withGetter(
      box,
      place,
      () => between(start, clock.moved()) - anchor * (now() - between(size, clock.moved())),
    );
  }
}

/** A value, or a function that gives it for now. */
function valueBetween(from: unknown, to: unknown, name: string, clock: Clock): unknown {
  if (from === to || name === 'enters' || name === 'leaves' || name === 'bend') return to;
  if (typeof from === 'number' && typeof to === 'number') {
    if (CONTINUOUS.has(name)) return () => between({ from, to }, clock.moved());
    if (name === 'solid') {
      clock.movesUntil = SOLID_FROM;
      return () => between({ from, to }, clock.solid());
    }
  }
  if (Array.isArray(from) && Array.isArray(to) && isMark(from[0] ?? to[0]))
    return listBetween(from as Fields[], to as Fields[], clock);
  if (isMark(to))
    return isMark(from) ? fieldsBetween(from, to, clock) : fading(to, 'enters', clock);
  if (isMark(from)) return fading(from, 'leaves', clock);
  if (isFields(to) && JSON.stringify(from) === JSON.stringify(to)) return to;
  return () => (clock.moved() < clock.switchesAt ? from : to);
}

/** A mark that moves meanwhile is seen for most of its way. One that stands has gone before another takes its place. */
function fading(mark: Fields, way: 'enters' | 'leaves', clock: Clock): Fields {
  const absent = { ...mark, ...(mark as Tweened)[way] };
  const [from, to] = way === 'enters' ? [absent, { ...mark }] : [mark, absent];
  const made = fieldsBetween(from, to, clock);
  const seen = made === to ? { from: 0.6, to: 0.9 } : { from: 0, to: 0.2 };
  return withGetter(made, 'opacity', () =>
    phase(way === 'enters' ? clock.moved() : 1 - clock.moved(), seen),
  );
}

/** What a member of a list is paired by. Texts that are aligned differently are different marks. */
export function keyOf(mark: { key?: unknown; anchor?: unknown }, place: number): unknown {
  return mark.key ?? `${place} ${String(mark.anchor)}`;
}

function listBetween(
  from: readonly Fields[],
  to: readonly Fields[],
  clock: Clock,
): readonly Fields[] {
  const left = new Map(from.map((mark, place) => [keyOf(mark, place), mark]));
  const marks = to.map((mark, place) => {
    const was = left.get(keyOf(mark, place));
    left.delete(keyOf(mark, place));
    return was === undefined ? fading(mark, 'enters', clock) : fieldsBetween(was, mark, clock);
  });
  for (const [key, mark] of left) marks.push(fading({ ...mark, key }, 'leaves', clock));
  return marks.every((mark, place) => mark === to[place]) ? to : marks;
}
