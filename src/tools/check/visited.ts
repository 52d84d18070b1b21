import type { Done } from './failures';

/**
 * The states that runs have reached. Each visit has a set of `spent` actions, which that run can no longer take and
 * which make no other difference. A run that has spent a subset of them can do all that this run can, so it covers it.
 */
export class Visited {
  /** The number of the run that first reached each state, by spent actions and then by fingerprint. */
  readonly #owners = new Map<Done, Map<number, number>>();

  /** The run whose visit covers this one, if there is one. */
  ownerOf(fingerprint: number, spent: Done): number | undefined {
    for (const [theirs, owners] of this.#owners) {
      const owner = (theirs & ~spent) === 0 ? owners.get(fingerprint) : undefined;
      if (owner !== undefined) return owner;
    }
    return undefined;
  }

  add(fingerprint: number, spent: Done, run: number): void {
    const owners = this.#owners.get(spent) ?? new Map<number, number>();
    this.#owners.set(spent, owners.set(fingerprint, run));
  }

  clear(): void {
    this.#owners.clear();
  }
}
