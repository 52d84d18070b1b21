const NULL = -2;

/** Builds a 53-bit hash from small integers. With a million states, the chance of any collision is below 1 in 10,000. */
export class Hash {
  #low = 0x811c9dc5 | 0;
  #high = 0x1b873593;
  readonly #epochs: number[] = [];

  add(value: number | null): void {
    const number = value ?? NULL;
    const low = Math.imul(this.#low ^ number, 0x85ebca6b);
    const high = Math.imul(this.#high + number, 0xc2b2ae35);
    this.#low = low ^ (low >>> 15);
    this.#high = high ^ (high >>> 13);
  }

  addFlag(flag: boolean): void {
    this.add(flag ? 1 : 0);
  }

  addText(text: string): void {
    this.add(text.length);
    for (let index = 0; index < text.length; index += 1) this.add(text.charCodeAt(index));
  }

  /** A set of numbers from 0 to 30. */
  addSet(members: readonly number[]): void {
    let bits = 0;
    for (const member of members) bits |= 1 << member;
    this.add(bits);
  }

  /** Only an epoch's rank among all added epochs counts, because the rules compare epochs but never subtract them. */
  addEpoch(epoch: number): void {
    this.#epochs.push(epoch);
  }

  finish(): number {
    const distinct: number[] = [];
    for (const epoch of this.#epochs) if (!distinct.includes(epoch)) distinct.push(epoch);
    for (const epoch of this.#epochs) {
      let rank = 0;
      for (const other of distinct) if (other < epoch) rank += 1;
      this.add(rank);
    }
    return (this.#high >>> 11) * 2 ** 32 + (this.#low >>> 0);
  }
}
