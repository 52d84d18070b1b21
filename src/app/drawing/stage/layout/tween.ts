/**
 * Every picture between two keyframes. A keyframe is plain data, and this is the only code that moves it:
 *
 *     from   [{ key: 'a', x: 0, text: 'one' }, { key: 'b', x: 5 }]
 *     to     [{ key: 'a', x: 8, text: 'two' }]
 *     0.25   [{ key: 'a', x: 2, text: 'one' }, { key: 'b', x: 5, opacity: 0.5 }]
 *
 * - Lengths and shares are interpolated. Any other value, such as a text or an offset, changes half-way.
 * - The members of a list are paired by their `key`, or else by their place.
 * - A mark that only one keyframe has fades in or out.
 * - Whatever is equal in both stays the same object, so its nodes are not touched.
 */
import { phase, type Point } from '../../../ui/layout/geometry';

/** What any mark can say about its motion. */
export interface Tweened<Mark = object> {
  /** Absent for 1. */
  readonly opacity?: number;
  /** How it differs before it has appeared, and once it has gone. */
  readonly enters?: Partial<Mark>;
  readonly leaves?: Partial<Mark>;
  /** How far its way bends from a straight line, as a share of the distance. */
  readonly bend?: Point;
}

const CONTINUOUS = new Set([
  ...['x', 'y', 'width', 'height', 'top', 'bottom', 'size', 'fontSize', 'scale', 'angle'],
  ...['reach', 'open', 'ring', 'bar', 'load', 'highWatermarkX'],
]);
/** Where records turn solid, they do so after everything else has moved, in the rest of the time. */
const SOLID_FROM = 0.62;
/** Any other movement ends a little early, which is the pause before its effect. */
const PAUSE_FROM = 0.92;

type Fields = Record<string, unknown>;
interface Time {
  readonly moved: number;
  readonly solid: number;
}
/** Null for a value that does not change. */
type Track = ((time: Time) => unknown) | null;

export interface Tween<Picture> {
  /** The picture when `share` of the phase has passed. */
  at(share: number): Picture;
  /** How far things have moved by then, from 0 to 1. */
  moved(share: number): number;
}

/** `isLinear` is for phases that continue each other, as those of a countdown do. */
export function tween<Picture>(given: {
  from: Picture;
  to: Picture;
  isLinear?: boolean;
}): Tween<Picture> {
  const { from, to, isLinear = false } = given;
  const found = { movesUntil: PAUSE_FROM };
  const track = trackOf(from, to, '', found);
  const moved = (share: number): number =>
    isLinear ? share : phase(share, { from: 0, to: found.movesUntil });
  return {
    moved,
    at: (share) =>
      track === null || share >= 1
        ? to
        : (track({
            moved: moved(share),
            solid: phase(share, { from: SOLID_FROM, to: 1 }),
          }) as Picture),
  };
}

interface Found {
  movesUntil: number;
}

function trackOf(from: unknown, to: unknown, name: string, found: Found): Track {
  if (from === to || name === 'enters' || name === 'leaves') return null;
  if (typeof from === 'number' && typeof to === 'number') {
    if (CONTINUOUS.has(name)) return ({ moved }) => from + (to - from) * moved;
    if (name === 'solid') {
      found.movesUntil = SOLID_FROM;
      return ({ solid }) => from + (to - from) * solid;
    }
  }
  if (Array.isArray(from) && Array.isArray(to)) {
    if (isMark(from[0] ?? to[0])) return listTrack(from as Fields[], to as Fields[], found);
    if (JSON.stringify(from) === JSON.stringify(to)) return null;
  } else if (isFields(from) && isFields(to)) return fieldsTrack(from, to, found);
  else if (isMark(to)) return fadeTrack(to, 'enters', found);
  else if (isMark(from)) return fadeTrack(from, 'leaves', found);
  return ({ moved }) => (moved < 0.5 ? from : to);
}

function isFields(value: unknown): value is Fields {
  return typeof value === 'object' && value !== null;
}

function isMark(value: unknown): value is Fields {
  return isFields(value) && ('x' in value || 'box' in value || 'key' in value);
}

function fieldsTrack(from: Fields, to: Fields, found: Found): Track {
  const tracks: [string, NonNullable<Track>][] = [];
  for (const name in { ...from, ...to }) {
    const track = trackOf(from[name], to[name], name, found);
    if (track !== null) tracks.push([name, track]);
  }
  if (tracks.length === 0) return null;
  const { bend } = to as Tweened;
  const distance =
    bend && Math.hypot(Number(to['x']) - Number(from['x']), Number(to['y']) - Number(from['y']));
  return (time) => {
    const made = { ...to };
    for (const [name, track] of tracks) made[name] = track(time);
    if (bend && distance)
      for (const axis of ['x', 'y'] as const)
        made[axis] = Number(made[axis]) + bend[axis] * distance * Math.sin(Math.PI * time.moved);
    return made;
  };
}

/** A mark that moves meanwhile is seen for most of its way. One that stands has gone before another takes its place. */
function fadeTrack(mark: Fields, way: 'enters' | 'leaves', found: Found): NonNullable<Track> {
  const absent = { ...mark, ...(mark as Tweened)[way] };
  const track =
    way === 'enters' ? fieldsTrack(absent, mark, found) : fieldsTrack(mark, absent, found);
  const seen = track === null ? { from: 0.6, to: 0.9 } : { from: 0, to: 0.2 };
  return (time) => ({
    ...((track?.(time) ?? mark) as Fields),
    opacity: phase(way === 'enters' ? time.moved : 1 - time.moved, seen),
  });
}

/** What a member of a list is paired by. Texts that are aligned differently are different marks. */
export function keyOf(mark: { key?: unknown; anchor?: unknown }, place: number): unknown {
  return mark.key ?? `${place} ${String(mark.anchor)}`;
}

function listTrack(from: readonly Fields[], to: readonly Fields[], found: Found): Track {
  const left = new Map(from.map((mark, place) => [keyOf(mark, place), mark]));
  const tracks = to.map((mark, place) => {
    const was = left.get(keyOf(mark, place));
    left.delete(keyOf(mark, place));
    return trackOf(was, mark, '', found);
  });
  for (const [key, mark] of left) tracks.push(fadeTrack({ ...mark, key }, 'leaves', found));
  if (tracks.every((track) => track === null)) return null;
  return (time) => tracks.map((track, place) => track?.(time) ?? to[place]);
}
