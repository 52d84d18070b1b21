/**
 * Interpolates the pictures between two keyframes. A keyframe is plain data, and this is the only code that animates it:
 *
 *     from   [{ key: 'a', x: 0, text: 'one' }, { key: 'b', x: 5 }]
 *     to     [{ key: 'a', x: 8, text: 'two' }]
 *     0.25   [{ key: 'a', x: 2, text: 'one' }, { key: 'b', x: 5, opacity: 0.5 }]
 *
 * - Lengths and shares are interpolated. Any other value, such as a text or an offset, changes half-way.
 * - The members of a list are paired by their `key`, or else by their place.
 * - A mark with a `line` travels along that line from one `reach` to the other.
 * - A mark that only one keyframe has fades in or out.
 * - Whatever is equal in both stays the same object, so its nodes are not touched.
 *
 * The result is built once for each phase. Each value that differs is a getter that reads the current time, so a paint updates only
 * the attributes that use such a getter.
 */
import { between, clamp, phase, type Box, type Point } from '../../../ui/layout/geometry';
import { pointAlong, type Path } from './paths';

/** The optional fields with which any mark controls its animation. */
export interface Tweened<Mark = object> {
  /** From 0 to 1. A mark without it is opaque. */
  readonly opacity?: number;
  /** The field values that the mark animates from when it appears (`enters`), and to when it disappears (`leaves`). */
  readonly enters?: Partial<Mark>;
  readonly leaves?: Partial<Mark>;
  /** How far the mark's path curves away from a straight line, as a share of the distance that it travels. */
  readonly bend?: Point;
  /** Whether the mark grows before its text changes and shrinks only afterwards, so that the text never overflows. */
  readonly holdsWords?: boolean;
}

const CONTINUOUS = new Set([
  ...['x', 'y', 'width', 'height', 'top', 'bottom', 'size', 'fontSize', 'scale', 'angle'],
  ...['reach', 'open', 'ring', 'bar', 'load', 'lit', 'counted', 'highWatermarkX'],
]);
/** If records turn solid in a phase, all movement ends at this share of the phase, and they turn solid in the remaining time. */
const SOLID_FROM = 0.62;
/** In other phases, movement ends at this share of the phase, which leaves a short pause before the next phase. */
const PAUSE_FROM = 0.92;

type Fields = Record<string, unknown>;

/** The progress and the timing of one phase's animation. Every value is from 0 to 1. */
interface Clock {
  readonly moved: () => number;
  readonly solid: () => number;
  readonly switchesAt: number;
  movesUntil: number;
}

/**
 * Interpolates between two pictures. `share` gives how much of the phase has passed, from 0 to 1. `isLinear` turns off the easing
 * and the pause, for phases that continue each other, as in a countdown.
 */
export function tween<Picture extends object>(given: {
  from: Picture;
  to: Picture;
  share: () => number;
  isLinear?: boolean;
  /** The progress of the movement, from 0 to 1, at which values that cannot be interpolated switch to their new value. */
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

/** Interpolates each field of two objects. It returns `to` itself if no field differs. */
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

/** A function for a moving mark's offset from the straight line between its two positions; null if the mark moves straight. */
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

/** Times a box's resizing so that it has the larger of its two sizes when its text changes. A fixed edge or centre stays fixed. */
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

/** The interpolation of one field: a plain value, or a function that returns the value for the current time. */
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

/** Fades a mark in or out. A moving mark is visible for most of its path. A resting mark vanishes before its replacement appears. */
function fading(mark: Fields, way: 'enters' | 'leaves', clock: Clock): Fields {
  const absent = { ...mark, ...(mark as Tweened)[way] };
  const [from, to] = way === 'enters' ? [absent, { ...mark }] : [mark, absent];
  const made = fieldsBetween(from, to, clock);
  const seen = made === to ? { from: 0.6, to: 0.9 } : { from: 0, to: 0.2 };
  return withGetter(made, 'opacity', () =>
    phase(way === 'enters' ? clock.moved() : 1 - clock.moved(), seen),
  );
}

/** The key that pairs a list's members across two keyframes: the mark's `key`, or else its index and its text alignment. */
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
