import type { SourceLine, Symptom } from '../evidence';
import { LIMITS } from '../limits';

/** A follower retries at once, and an attempt takes at most replica.socket.timeout.ms, 30 s by default. */
export const RETRY_MS = 35_000;

interface Run extends Omit<Symptom, 'from' | 'until' | 'lineCount'> {
  from: number;
  until: number;
  lineCount: number;
}

/** Without `broker`, it is about the broker that wrote the file. */
export type Reported = Pick<Symptom, 'kind' | 'from' | 'until'> &
  Partial<Pick<Symptom, 'broker' | 'observer'>>;

/** The lines that show trouble with a broker. Those that repeat each other are one symptom. */
export class Symptoms {
  /** Who wrote the open file. */
  writer: number | 'several' | null = null;
  private readonly runs: Run[] = [];
  private readonly latest = new Map<string, Run>();
  private ofWriter: { readonly reported: Reported; readonly line: SourceLine }[] = [];

  get isFull(): boolean {
    return this.runs.length + this.ofWriter.length >= LIMITS.brokerEvents;
  }

  add(reported: Reported, lineOf: () => SourceLine): void {
    const { kind, broker, observer = null, from, until } = reported;
    if (this.isFull) return;
    if (broker === undefined) {
      this.ofWriter.push({ reported, line: lineOf() });
      return;
    }
    const key = `${kind} ${broker} ${observer}`;
    const last = this.latest.get(key);
    // Two pauses are two faults, however close they are.
    const gapMs = observer === null ? 0 : RETRY_MS;
    if (last !== undefined && from <= last.until + gapMs && until >= last.from - gapMs) {
      last.from = Math.min(last.from, from);
      last.until = Math.max(last.until, until);
      last.lineCount += 1;
      return;
    }
    const line = lineOf();
    const run = { ...reported, broker, observer, time: line.time, lines: [line], lineCount: 1 };
    this.latest.set(key, run);
    this.runs.push(run);
  }

  /** A line of the open file names the broker that wrote it. */
  noteWriter(broker: number): void {
    if (this.writer !== broker) this.writer = this.writer === null ? broker : 'several';
  }

  endFile(): void {
    const { writer, ofWriter } = this;
    [this.writer, this.ofWriter] = [null, []];
    if (typeof writer !== 'number') return;
    for (const { reported, line } of ofWriter)
      this.add({ ...reported, broker: writer }, () => line);
  }

  all(): Symptom[] {
    return this.runs.toSorted((one, other) => one.from - other.from);
  }
}
