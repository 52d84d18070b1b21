import type { Brokers } from '../evidence';
import { detach } from '../text/detach';
import { DETAIL_LISTS, type Details } from './observation';

/** An estimate of the bytes that the pools may take. It is reached by about 300,000 different lists. */
const BUDGET = 45_000_000;
const NO_DETAILS: Details = {};

/** Numbers the lists of brokers and the details, of which a cluster has few different ones. */
export class Pools {
  private readonly lists: Brokers[] = [];
  private readonly sortedIds = new Map<string, number>();
  private readonly orderedIds = new Map<string, number>();
  private readonly allDetails: Details[] = [NO_DETAILS];
  private readonly detailIds = new Map<string, number>([['{}', 0]]);
  private bytes = 0;

  get isFull(): boolean {
    return this.bytes > BUDGET;
  }

  sortedId(text: string): number {
    return this.sortedIds.get(text) ?? this.add(this.sortedIds, text, sorted(text));
  }

  orderedId(text: string): number {
    return this.orderedIds.get(text) ?? this.add(this.orderedIds, text, parseBrokers(text));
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

  private add(ids: Map<string, number>, text: string, list: Brokers): number {
    const canonical = list.join();
    const id = ids.get(canonical) ?? this.lists.push(list) - 1;
    ids.set(canonical, id).set(detach(text), id);
    this.bytes += 100 + 6 * text.length;
    return id;
  }
}

export function parseBrokers(text: string): number[] {
  return text === '' ? [] : text.split(',').map(Number);
}

function sorted(text: string): number[] {
  return parseBrokers(text).sort((a, b) => a - b);
}
