/**
 * Turns the events of brokers into outages, and those into the causes that changes of partitions can have.
 *
 * An outage explains a broker's removals from ISRs and the elections that follow, from 30 s before its first line (5 s
 * for a shutdown) until 2 min after its last, or in a partition's next state if the broker has not returned. Three or
 * more controlled shutdowns are a rolling restart if each comes after the previous broker has started, and within an
 * hour.
 */
import { bisector } from 'd3';
import { groupBy } from '../../../core/group-by';
import type { BrokerEvent, Brokers } from '../../evidence';
import { isOutage } from '../../explain/sequence';

/** Brokers that leave, or come back, within this time of each other share a cause. */
const TOGETHER_MS = 30_000;
/** A broker that has crashed can start again before its old session expires. */
const OLD_SESSION_MS = 60_000;
/** Lines about a stop that are further apart belong to different stops. */
const LONGEST_STOP_MS = 10 * 60_000;
/** This many controlled shutdowns, each soon after the one before, are a rolling restart. */
const ROLLING = { shutdowns: 3, gapMs: 60 * 60_000 };
/** How long before its outage is logged a broker can leave an ISR: by clock skew, or by lagging until it is fenced. */
const EARLY_MS = { planned: 5_000, unplanned: 30_000 };
/** How long after the last line about an outage a broker can still log a change that it caused. */
const LATE_MS = 120_000;

export type CauseKind =
  | 'fenced'
  | 'sessionLost'
  | 'shutdown'
  | 'logDirFailed'
  | 'rollingRestart'
  | 'return';

/** What one or more brokers did. */
export interface Cause {
  readonly kind: CauseKind;
  readonly outages: Outage[];
}

export interface Outage {
  readonly broker: number;
  /** Fencing, shutdown and the like. Empty if the lines show only the start. */
  readonly leaving: BrokerEvent[];
  start: BrokerEvent | null;
  unfencing: BrokerEvent | null;
  /** When a log first shows the broker joining an ISR or being elected afterwards. */
  servedAt: number | null;
  /** Some ISR after its return has it. */
  isSeenInSync: boolean;
  departure: Cause | null;
  comeback: Cause | null;
}

/** Outages without a time come first. */
const byBeginning = bisector((outage: Outage) => beginningOf(outage) ?? -Infinity);

export class Outages {
  readonly causes: Cause[] = [];
  /** Those that some line is about. */
  readonly brokers: Brokers;
  private readonly byBroker: ReadonlyMap<number, readonly Outage[]>;

  constructor(events: readonly BrokerEvent[]) {
    const outages = outagesIn(events);
    this.byBroker = groupBy(outages, ({ broker }) => broker);
    this.brokers = [...this.byBroker.keys()];
    this.addDepartures(outages);
    this.addComebacks(outages);
  }

  /** The outage that explains why the broker left an ISR or stopped leading at this time. */
  causing(broker: number, time: number | null): Outage | undefined {
    const outage = this.latest(broker, time, true);
    if (outage === undefined || outage.departure === null) return undefined;
    if (time === null) return outage;
    const { leaving, start, unfencing } = outage;
    const lastSign = Math.max(leaving.at(-1)?.time ?? 0, start?.time ?? 0);
    const end = Math.min(lastSign + LATE_MS, (unfencing?.time ?? Infinity) + EARLY_MS.planned);
    return time <= end ? outage : undefined;
  }

  /** The last outage that began before this time. With `mayBeEarly`, also one that was logged a little later, if the one before is over. */
  latest(broker: number, time: number | null, mayBeEarly = false): Outage | undefined {
    const outages = this.byBroker.get(broker) ?? [];
    const limit = time === null ? -Infinity : time + EARLY_MS.unplanned;
    for (let index = byBeginning.right(outages, limit) - 1; index >= 0; index -= 1) {
      const outage = outages[index];
      const began = outage === undefined ? null : beginningOf(outage);
      if (time === null || began === null) return time === began ? outage : undefined;
      const isPlanned = outage?.leaving[0]?.kind === 'controlledShutdown';
      const isStillAway = time <= (returnOf(outages[index - 1]) ?? -Infinity);
      const earlyMs =
        mayBeEarly && !isStillAway ? EARLY_MS[isPlanned ? 'planned' : 'unplanned'] : 0;
      if (began - earlyMs <= time) return outage;
    }
    return undefined;
  }

  /** The broker's outages that began after `from`, up to and including `to`. */
  between(broker: number, from: number, to: number): readonly Outage[] {
    const outages = this.byBroker.get(broker) ?? [];
    return outages.slice(byBeginning.right(outages, from), byBeginning.right(outages, to));
  }

  /** Takes a partition's last ISR, which was logged at this time. */
  noteInSync(isr: Brokers, time: number): void {
    for (const broker of isr) {
      const last = this.byBroker.get(broker)?.at(-1);
      if (last !== undefined && (returnOf(last) ?? Infinity) <= time) last.isSeenInSync = true;
    }
  }

  /** Each broker's last event, unless it has been in an ISR since its return. */
  lastEvents(): BrokerEvent[] {
    return [...this.byBroker.values()].flatMap((outages) => {
      const last = outages.at(-1);
      if (last === undefined || last.isSeenInSync) return [];
      const isDiskFailure = last.leaving[0]?.kind === 'logDirFailed';
      return last.unfencing ?? last.start ?? last.leaving.at(isDiskFailure ? -1 : 0) ?? [];
    });
  }

  private addDepartures(outages: readonly Outage[]): void {
    const open = new Map<CauseKind, Cause>();
    for (const outage of outages) {
      const [event] = outage.leaving;
      if (event === undefined) continue;
      const kind = DEPARTURES[event.kind] ?? 'shutdown';
      const last = open.get(kind);
      const [first] = last?.outages ?? [];
      const isBack =
        ((first?.start ?? first?.unfencing)?.time ?? Infinity) < (event.time ?? -Infinity);
      const isTogether =
        last !== undefined &&
        !isBack &&
        isWithin(TOGETHER_MS, first, outage) &&
        last.outages.every(({ broker }) => broker !== outage.broker);
      outage.departure = isTogether ? last : this.add(kind);
      outage.departure.outages.push(outage);
      open.set(kind, outage.departure);
    }
    this.joinRollingRestarts();
  }

  private joinRollingRestarts(): void {
    const runs: Cause[][] = [];
    for (const cause of this.causes.filter(({ kind }) => kind === 'shutdown')) {
      const run = runs.at(-1);
      const before = run?.at(-1)?.outages[0];
      const nextStop = cause.outages[0] === undefined ? null : beginningOf(cause.outages[0]);
      const isBack =
        ((before?.start ?? before?.unfencing)?.time ?? Infinity) <=
        (nextStop ?? -Infinity) + TOGETHER_MS;
      if (isBack && isWithin(ROLLING.gapMs, before, cause.outages[0])) run?.push(cause);
      else runs.push([cause]);
    }
    for (const run of runs) {
      // Brokers that have not come back are an outage of their own.
      if (run.at(-1)?.outages.some((outage) => returnOf(outage) === null) === true) run.pop();
      const outages = run.flatMap((cause) => cause.outages);
      const brokers = new Set(outages.map(({ broker }) => broker));
      if (Math.min(run.length, brokers.size) < ROLLING.shutdowns) continue;
      const restart = this.add('rollingRestart');
      for (const cause of run) restart.outages.push(...cause.outages.splice(0));
      for (const outage of outages) outage.departure = outage.comeback = restart;
    }
  }

  private addComebacks(outages: readonly Outage[]): void {
    const open = new Map<Cause | null, Cause>();
    for (const outage of outages.filter(({ comeback }) => comeback === null)) {
      const last = outage.departure === null ? undefined : open.get(outage.departure);
      const gap = Math.abs((returnOf(outage) ?? NaN) - (returnOf(last?.outages[0]) ?? NaN));
      outage.comeback = last !== undefined && gap <= LATE_MS ? last : this.add('return');
      outage.comeback.outages.push(outage);
      open.set(outage.departure, outage.comeback);
    }
  }

  private add(kind: CauseKind): Cause {
    const cause = { kind, outages: [] };
    this.causes.push(cause);
    return cause;
  }
}

const DEPARTURES: Partial<Record<BrokerEvent['kind'], CauseKind>> = {
  fenced: 'fenced',
  zkSessionLost: 'sessionLost',
  logDirFailed: 'logDirFailed',
};

function outagesIn(events: readonly BrokerEvent[]): Outage[] {
  const outages: Outage[] = [];
  const latest = new Map<number, Outage>();
  for (const event of events) {
    const { broker, kind } = event;
    let outage = latest.get(broker);
    if (outage === undefined || !continues(outage, event)) {
      outage = {
        broker,
        leaving: [],
        start: null,
        unfencing: null,
        servedAt: null,
        isSeenInSync: false,
        departure: null,
        comeback: null,
      };
      outages.push(outage);
      latest.set(broker, outage);
    }
    if (isOutage(event)) outage.leaving.push(event);
    else if (kind === 'unfenced') outage.unfencing = event;
    else outage.start = event;
  }
  return outages;
}

function continues({ leaving, start, unfencing }: Outage, { kind, time }: BrokerEvent): boolean {
  if (unfencing !== null) return false;
  if (kind === 'unfenced') return true;
  if (start !== null) {
    const isOldSession = kind === 'fenced' || kind === 'zkSessionLost';
    return isOldSession && (time ?? 0) - (start.time ?? 0) <= OLD_SESSION_MS;
  }
  // A broker with a failed log directory keeps running until it is stopped for the repair.
  if (leaving[0]?.kind === 'logDirFailed') return kind !== 'controlledShutdown';
  // Without the line of its start, a broker would seem to be away ever since.
  const isLeaving = kind !== 'registered' && kind !== 'restarted';
  return !isLeaving || (time ?? 0) - (leaving.at(-1)?.time ?? 0) <= LONGEST_STOP_MS;
}

export function beginningOf({ leaving, start, unfencing }: Outage): number | null {
  return (leaving[0] ?? start ?? unfencing)?.time ?? null;
}

export function returnOf(outage: Outage | undefined): number | null {
  return (outage?.unfencing ?? outage?.start)?.time ?? null;
}

function isWithin(ms: number, earlier: Outage | undefined, later: Outage | undefined): boolean {
  if (earlier === undefined || later === undefined) return false;
  return Math.abs((beginningOf(later) ?? NaN) - (beginningOf(earlier) ?? NaN)) <= ms;
}
