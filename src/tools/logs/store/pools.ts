import type { Brokers } from '../evidence';
import { DETAIL_LISTS, type Details } from './observation';

/** An estimate of the bytes that the pools may take. It is reached by about a million lists of three brokers. */
const BUDGET = 90_000_000;
const NO_DETAILS: Details = {};
const COMMA = 44;
const MINUS = 45;
const ZERO = 48;

/** Numbers the lists of brokers and the details, and keeps one copy of each. */
export class Pools {
  /** Every broker that is in a list or has led a partition. */
  readonly brokers = new Set<number>();
  private readonly lists: Brokers[] = [];
  /** A hash table with linear probing, at most half full. A slot has a list's id plus 1. A Map's keys would double the memory. */
  private slots = new Int32Array(1024);
  /** Reused, because most lists are known already. */
  private readonly parsed: number[] = [];
  private readonly allDetails: Details[] = [NO_DETAILS];
  private readonly detailIds = new Map<string, number>([['{}', 0]]);
  private bytes = 0;

  get isFull(): boolean {
    return this.bytes > BUDGET;
  }

  sortedId(text: string): number {
    const length = parseInto(this.parsed, text);
    sortStart(this.parsed, length);
    return this.idOfParsed(length);
  }

  orderedId(text: string): number {
    return this.idOfParsed(parseInto(this.parsed, text));
  }

  list(id: number): Brokers | null {
    return id < 0 ? null : (this.lists[id] ?? null);
  }

  detailsId(printed: Details<string>): number {
    const key = JSON.stringify(printed);
    const known = this.detailIds.get(key);
    if (known !== undefined || this.isFull) return known ?? 0;
    const details = JSON.parse(key) as Record<string, unknown>;
    for (const name of DETAIL_LISTS) {
      const text = printed[name];
      if (text !== undefined) details[name] = this.list(this.sortedId(text));
    }
    this.bytes += 200 + key.length;
    this.detailIds.set(key, this.allDetails.length);
    return this.allDetails.push(details) - 1;
  }

  details(id: number): Details {
    return this.allDetails[id] ?? NO_DETAILS;
  }

  private idOfParsed(length: number): number {
    const { lists, parsed } = this;
    const slot = this.slotOf(parsed, length);
    const known = this.slots[slot] ?? 0;
    if (known > 0) return known - 1;
    this.slots[slot] = lists.push(parsed.slice(0, length));
    for (let at = 0; at < length; at++) this.brokers.add(parsed[at] ?? 0);
    this.bytes += 64 + 8 * length;
    if (2 * lists.length > this.slots.length) {
      this.slots = new Int32Array(2 * this.slots.length);
      for (const [id, list] of lists.entries()) this.slots[this.slotOf(list, list.length)] = id + 1;
    }
    return lists.length - 1;
  }

  /** The slot of the list that equals the first `length` brokers, or else the free slot for it. */
  private slotOf(brokers: Brokers, length: number): number {
    const { lists, slots } = this;
    let hash = length;
    for (let at = 0; at < length; at++) {
      hash = Math.imul(hash + (brokers[at] ?? 0), 0x9e3779b1);
      hash ^= hash >>> 15;
    }
    for (; ; hash++) {
      const slot = hash & (slots.length - 1);
      const taken = slots[slot] ?? 0;
      if (taken === 0) return slot;
      const list = lists[taken - 1];
      if (list?.length !== length) continue;
      let same = 0;
      while (same < length && list[same] === brokers[same]) same++;
      if (same === length) return slot;
    }
  }
}

export function parseBrokers(text: string): number[] {
  const brokers: number[] = [];
  parseInto(brokers, text);
  return brokers;
}

/** Writes the numbers of a list such as `1, 2` to the start of `brokers`, and returns how many they are. */
function parseInto(brokers: number[], text: string): number {
  if (text === '') return 0;
  let length = 0;
  let value = 0;
  let isNegative = false;
  for (let at = 0; at <= text.length; at++) {
    const code = at < text.length ? text.charCodeAt(at) : COMMA;
    if (code >= ZERO) value = 10 * value + code - ZERO;
    else if (code === MINUS) isNegative = true;
    else if (code === COMMA) {
      brokers[length++] = isNegative ? 0 - value : value;
      value = 0;
      isNegative = false;
    }
  }
  return length;
}

/** An insertion sort, which is fastest for the usual three brokers. */
function sortStart(brokers: number[], length: number): void {
  if (length > 16) {
    brokers.length = length;
    brokers.sort((a, b) => a - b);
    return;
  }
  for (let next = 1; next < length; next++) {
    const broker = brokers[next] ?? 0;
    let at = next;
    for (; at > 0 && (brokers[at - 1] ?? 0) > broker; at--) brokers[at] = brokers[at - 1] ?? 0;
    brokers[at] = broker;
  }
}
