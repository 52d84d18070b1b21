/**
 * Shortens a sequence of plain data for JSON. Neighbouring partitions agree in most fields, so an object keeps only
 * the fields that differ from the previous object with the same keys.
 *
 *   { topic: 'a', partition: 0, isr: [1, 2] }   →   { topic: 'a', partition: 0, isr: [-1, 1, 2] }
 *   { topic: 'a', partition: 1, isr: [2, 3] }   →   [0, 1, 1, 2, [-1, 2, 3]]
 *
 * The first object with some keys stays an object, and defines the next shape. A later one is the number of its shape,
 * followed by the position and the value of each field that differs. What neighbours share is shared after decoding too.
 */
import { deflateSync, inflateSync, strFromU8, strToU8 } from 'fflate';

/** These take the place of a shape's number. */
const LIST = -1;
const UNDEFINED = -2;

type Fields = Record<string, unknown>;

interface Shape {
  readonly keys: readonly string[];
  /** Of its previous object. */
  values: readonly unknown[];
}

export class DeltaEncoder {
  private readonly shapes: Shape[] = [];

  /** The value must not change afterwards, because the next one is compared with it. */
  encode(value: unknown): unknown {
    if (value === undefined) return [UNDEFINED];
    if (typeof value !== 'object' || value === null) return value;
    if (!Array.isArray(value)) return this.encodeObject(value as Fields);
    const list: unknown[] = [LIST];
    for (const item of value) list.push(this.encode(item));
    return list;
  }

  private encodeObject(object: Fields): unknown {
    const keys = Object.keys(object);
    const values = Object.values(object);
    let number = 0;
    while (number < this.shapes.length && !areEqual(this.shapes[number]?.keys, keys)) number++;
    const shape = this.shapes.at(number);
    if (shape === undefined) {
      const first = { ...object };
      for (const key of keys) first[key] = this.encode(object[key]);
      this.shapes.push({ keys, values });
      return first;
    }
    const previous = shape.values;
    const delta: unknown[] = [number];
    for (let at = 0; at < values.length; at++) {
      const value = values[at];
      if (value !== previous[at] && !(isEmptyList(value) && isEmptyList(previous[at])))
        delta.push(at, this.encode(value));
    }
    shape.values = values;
    return delta;
  }
}

/** Takes the results of one encoder in their order, and uses them up. */
export class DeltaDecoder {
  private readonly shapes: { readonly keys: readonly string[]; previous: Fields }[] = [];

  decode(encoded: unknown): unknown {
    if (typeof encoded !== 'object' || encoded === null) return encoded;
    if (!Array.isArray(encoded)) return this.decodeFirst(encoded as Fields);
    const number = encoded[0] as number;
    if (number === UNDEFINED) return undefined;
    if (number === LIST) return encoded.slice(1).map((item) => this.decode(item));
    const shape = this.shapes[number];
    if (shape === undefined) throw new RangeError(`Shape ${number} has not been defined.`);
    const object = { ...shape.previous };
    for (let at = 1; at < encoded.length; at += 2)
      object[shape.keys[encoded[at] as number] ?? ''] = this.decode(encoded[at + 1]);
    return (shape.previous = object);
  }

  private decodeFirst(object: Fields): Fields {
    const keys = Object.keys(object);
    for (const key of keys) object[key] = this.decode(object[key]);
    this.shapes.push({ keys, previous: object });
    return object;
  }
}

const ITEMS_PER_PART = 2000;

/** A long list as parts of compressed JSON, which take much less memory to post than its objects. */
export interface PackedList<Item> {
  readonly parts: readonly Uint8Array[];
  /** Never set. It only carries the type. */
  readonly item?: Item;
}

/** Packs items as they come, so that none has to be kept. */
export class ListPacker<Item> {
  private readonly encoder = new DeltaEncoder();
  private readonly parts: Uint8Array[] = [];
  private texts: string[] = [];

  push(item: Item): void {
    this.texts.push(JSON.stringify(this.encoder.encode(item)));
    if (this.texts.length === ITEMS_PER_PART) this.endPart();
  }

  finish(): PackedList<Item> {
    if (this.texts.length > 0) this.endPart();
    return { parts: this.parts };
  }

  private endPart(): void {
    this.parts.push(deflateSync(strToU8(`[${LIST},${this.texts.join()}]`), { level: 1 }));
    this.texts = [];
  }
}

export function packList<Item>(items: readonly Item[]): PackedList<Item> {
  const packer = new ListPacker<Item>();
  for (const item of items) packer.push(item);
  return packer.finish();
}

export function unpackList<Item>({ parts }: PackedList<Item>): Item[] {
  const decoder = new DeltaDecoder();
  return parts.flatMap(
    (part) => decoder.decode(JSON.parse(strFromU8(inflateSync(part)))) as Item[],
  );
}

function areEqual(one: readonly string[] | undefined, other: readonly string[]): boolean {
  if (one?.length !== other.length) return false;
  for (let at = 0; at < other.length; at++) if (one[at] !== other[at]) return false;
  return true;
}

function isEmptyList(value: unknown): boolean {
  return Array.isArray(value) && value.length === 0;
}
