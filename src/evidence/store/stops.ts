import type { Brokers } from '../evidence';

const STOPS_MAX = 100;
/** As in `kafka-2` or `k3`. */
const NUMBER_IN_NAME = /(?<=[a-z][-_]?)\d+/gi;

/** The processes that one terminal session has stopped, until it starts them again or an output shows their outage. */
export class Stops {
  private readonly lines = new Map<string, number>();

  get firstLine(): number | null {
    return this.lines.values().next().value ?? null;
  }

  stop(target: string, line: number): void {
    if (this.lines.size < STOPS_MAX) this.lines.set(target, line);
  }

  start(target: string): void {
    this.lines.delete(target);
  }

  /** A missing broker accounts for the stops that have its id in their name, or for an only stop without a number. */
  noteMissing(brokers: Brokers): void {
    const isOnly = this.lines.size === 1;
    for (const target of this.lines.keys()) {
      const numbers = target.match(NUMBER_IN_NAME);
      if (numbers === null ? isOnly : brokers.includes(Number(numbers[0])))
        this.lines.delete(target);
    }
  }
}
