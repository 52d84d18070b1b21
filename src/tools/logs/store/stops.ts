// Stops are matched to brokers by the number in a process's name, so names that are numbered differently from the
// brokers can mislead.

import type { Brokers } from '../evidence';

const STOPS_MAX = 100;
/** As in `kafka-2` or `k3`. */
const NUMBER_IN_NAME = /(?<=[a-z][-_]?)\d+/i;

/** The processes that one terminal session has stopped, until it starts them again or an output shows their outage. */
export class Stops {
  private readonly lines = new Map<string, number>();
  /** The brokers that some ISR lacks, in the present output and in the one before it. */
  private missing = new Set<number>();
  private missingBefore = new Set<number>();

  get firstLine(): number | null {
    return this.lines.values().next().value ?? null;
  }

  stop(target: string, line: number): void {
    if (this.lines.size < STOPS_MAX) this.lines.set(target, line);
  }

  /** At the limit, some stop may be missing from the list, so nothing is taken off it. */
  start(target: string): void {
    if (this.lines.size < STOPS_MAX) this.lines.delete(target);
  }

  beginOutput(): void {
    this.missingBefore = this.missing;
    this.missing = new Set();
  }

  /** A saved output may be older than every stop, so it accounts for none. */
  noteMissing(brokers: Brokers, isSaved: boolean): void {
    for (const broker of brokers) {
      const isNew = !this.missing.has(broker) && !this.missingBefore.has(broker);
      this.missing.add(broker);
      if (isNew && !isSaved) this.accountFor(broker);
    }
  }

  /** A broker accounts for one stop: one with its id in the name, or an only stop without a number. */
  private accountFor(broker: number): void {
    const target = [...this.lines.keys()].find((each) => {
      const number = NUMBER_IN_NAME.exec(each);
      return number === null ? this.lines.size === 1 : Number(number[0]) === broker;
    });
    if (target !== undefined) this.start(target);
  }
}
