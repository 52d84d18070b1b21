/** Finds what jumps between two pictures. It knows no kind of mark: whatever has a position in the data is followed. */
import { keyOf } from '../tween';
import type { Drawn } from './pictures';

interface Seen {
  readonly numbers: readonly number[];
  readonly opacity: number;
}
export type Objects = ReadonlyMap<string, Seen>;

/** These say how marks are placed and how they move. */
const NOT_DRAWN = new Set(['layout', 'columns', 'enters', 'leaves', 'bend', 'request']);
const GEOMETRY = ['x', 'y', 'width', 'height', 'top', 'bottom'];

export function objectsIn(picture: Drawn): Objects {
  const objects = new Map<string, Seen>();
  const visit = (value: unknown, name: string, inherited: number): void => {
    if (Array.isArray(value)) {
      value.forEach((each: object, place) => {
        visit(each, `${name}[${String(keyOf(each, place))}]`, inherited);
      });
      return;
    }
    if (typeof value !== 'object' || value === null) return;
    const fields: Record<string, unknown> = { ...value };
    const opacity = inherited * Number(fields['opacity'] ?? 1);
    if ('x' in fields && opacity > 0.001) {
      if (objects.has(name)) throw new Error(`${name} is drawn twice`);
      objects.set(name, { numbers: GEOMETRY.map((field) => Number(fields[field] ?? 0)), opacity });
    }
    for (const field in fields) {
      const part = fields[field];
      if (typeof part === 'object' && part !== null && !NOT_DRAWN.has(field))
        visit(part, `${name}.${field}`, opacity);
    }
  };
  visit(picture, '', 1);
  const ys = Array.from(picture.enclosure.matchAll(/,([\d.]+)(?=[A-Z])/g), ([, y]) => Number(y));
  const [top, bottom] = [Math.min(...ys), Math.max(...ys)];
  // The outline of an empty ISR closes to nothing.
  if (ys.length > 0)
    objects.set('enclosure', {
      numbers: [top, bottom],
      opacity: Math.min(1, (bottom - top) / 100),
    });
  return objects;
}

/** What has moved further than `distance`, or has changed its opacity by more than `fade`. */
export function jumpsBetween(
  one: Objects,
  other: Objects,
  most: { distance: number; fade: number },
): readonly string[] {
  return [...new Set([...one.keys(), ...other.keys()])].flatMap((name) => {
    const [was, is] = [one.get(name), other.get(name)];
    if (Math.abs((was?.opacity ?? 0) - (is?.opacity ?? 0)) > most.fade)
      return `${name} appears or vanishes at once`;
    if (was === undefined || is === undefined) return [];
    const distance = Math.max(
      ...was.numbers.map((number, at) => Math.abs(number - (is.numbers[at] ?? NaN))),
    );
    return distance <= most.distance ? [] : `${name} jumps by ${Math.round(distance)}`;
  });
}
