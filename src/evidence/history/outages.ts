/**
 * One list of broker outages, from the brokers' events and from the symptoms that they log of each other.
 *
 *   began           removal                            start     ended
 *     |  followers fail  |  fenced, and out of its ISRs  |  recovers  |  unfenced
 *
 * Any of these lines can be missing, so each time has bounds.
 */
import { bisector } from 'd3';
import { groupBy } from '../../core/group-by';
import type { BrokerEvent, Brokers, ClusterEvidence, Symptom } from '../evidence';
import { ascending } from '../explain/partition';
import { RETRY_MS } from '../store/symptoms';
import { CLOCK_SKEW_MS, exactly, NEVER, overlaps, type Bounds } from './bounds';

/** How long before the first line about it a broker can have failed: a session, or the timeout of a fetch. */
const UNNOTICED_MS = 30_000;
/** How long a process can take from its start until it is in its ISRs again. */
export const RECOVERY_MS = 120_000;
/** Lines about a stop that are further apart belong to different stops. */
const LONGEST_STOP_MS = 10 * 60_000;

export type OutageCause =
  | 'shutdown'
  | 'failedDirectory'
  | 'crash'
  | 'pause'
  /** It kept running, and could not reach other brokers. */
  | 'network'
  /** Inferred: a new process started, and no controlled shutdown is logged. */
  | 'likelyCrash'
  /** Inferred: it returned without a new process, or heard nothing from ZooKeeper. */
  | 'pauseOrNetwork'
  | 'unknown';

interface Lines {
  readonly broker: number;
  /** Fencing, shutdown and the like. */
  readonly leaving: BrokerEvent[];
  start: BrokerEvent | null;
  unfencing: BrokerEvent | null;
  readonly symptoms: Symptom[];
}

export interface Outage extends Readonly<Lines> {
  readonly cause: OutageCause;
  /** A new process has started. */
  readonly hasRestarted: boolean;
  /** When it stopped working. Null without a time. */
  readonly began: Bounds | null;
  /** When the controller took it out of every ISR. Null unless an event proves that. */
  readonly removal: { readonly time: Bounds; readonly event: BrokerEvent } | null;
  /** When it could serve again. `NEVER` if the log that shows its departure shows no return. */
  readonly ended: Bounds;
  /** When it can explain a change of a partition. */
  readonly window: Bounds;
  /** The followers that could not fetch from it. */
  readonly observers: Brokers;
}

const byWindow = bisector((outage: Outage) => outage.window.earliest);

export class Outages {
  /** In order, and those without a time first. */
  readonly all: readonly Outage[];
  private readonly byBroker: ReadonlyMap<number, readonly Outage[]>;

  constructor({
    brokerEvents,
    symptoms,
    mode,
  }: Pick<ClusterEvidence, 'brokerEvents' | 'symptoms' | 'mode'>) {
    this.all = withSymptoms(linesOfEvents(brokerEvents), symptoms)
      .map((lines) => outageOf(lines, mode === 'zookeeper'))
      .sort((one, other) => (one.began?.latest ?? 0) - (other.began?.latest ?? 0));
    this.byBroker = groupBy(
      this.all.toSorted((one, other) => one.window.earliest - other.window.earliest || 0),
      ({ broker }) => broker,
    );
  }

  of(broker: number): readonly Outage[] {
    return this.byBroker.get(broker) ?? [];
  }

  /** The broker's dated outages that can explain a change at this time, in order. */
  during(broker: number, time: Bounds): Outage[] {
    const own = this.of(broker);
    const found: Outage[] = [];
    for (let at = byWindow.right(own, time.latest + CLOCK_SKEW_MS) - 1; at >= 0; at--) {
      const outage = own[at];
      if (!outage?.began) continue;
      if (overlaps(outage.window, time)) found.push(outage);
      else if (outage.window.latest < time.earliest - LONGEST_STOP_MS) break;
    }
    return found.reverse();
  }

  /** The last one that had begun by this time. */
  latest(broker: number, time: number): Outage | undefined {
    const own = this.of(broker);
    for (let at = byWindow.right(own, time) - 1; at >= 0; at--)
      if ((own[at]?.began?.latest ?? Infinity) <= time) return own[at];
    return undefined;
  }

  /** Without times, the position in a file orders lines. A dump has a fencing on the line after the change that it causes. */
  atLine(broker: number, line: number): Outage | undefined {
    return this.of(broker).findLast(
      ({ began, leaving }) =>
        began === null && (leaving[0]?.lines[0]?.line ?? Infinity) <= line + 1,
    );
  }

  /** Whether the broker certainly could not be in any ISR at this time. */
  isAway(broker: number, time: number): boolean {
    const { removal, ended } = this.latest(broker, time + CLOCK_SKEW_MS) ?? {};
    return (
      (removal?.time.latest ?? Infinity) <= time && time + CLOCK_SKEW_MS < (ended?.earliest ?? 0)
    );
  }
}

export function isDeparture({ kind }: BrokerEvent): boolean {
  return kind !== 'unfenced' && kind !== 'registered' && kind !== 'restarted';
}

/** Only one follower's failures show it, so the fault may be in the link between the two. */
export function mayBeLink({ leaving, start, symptoms, observers }: Outage): boolean {
  return (
    leaving.length === 0 && start === null && observers.length < 2 && symptoms.every(isObserved)
  );
}

/** A start alone may be a broker's first. */
export function showsDeparture({ leaving, symptoms }: Outage): boolean {
  return leaving.length + symptoms.length > 0;
}

function isObserved({ kind }: Symptom): boolean {
  return kind === 'noConnection' || kind === 'noResponse' || kind === 'failedFetch';
}

/** The broker has logged it itself. */
function isOfProcess({ lines }: BrokerEvent): boolean {
  return lines.some(({ form }) => form === 'brokerLifecycle');
}

function noLines(broker: number): Lines {
  return { broker, leaving: [], start: null, unfencing: null, symptoms: [] };
}

function linesOfEvents(events: readonly BrokerEvent[]): Lines[] {
  const all: Lines[] = [];
  const latest = new Map<number, Lines>();
  for (const event of events) {
    let lines = latest.get(event.broker);
    if (lines === undefined || !continues(lines, event)) {
      lines = noLines(event.broker);
      all.push(lines);
      latest.set(event.broker, lines);
    }
    if (isDeparture(event)) lines.leaving.push(event);
    else if (event.kind === 'unfenced') lines.unfencing ??= event;
    else lines.start ??= event;
  }
  return all;
}

function continues({ leaving, start, unfencing }: Lines, event: BrokerEvent): boolean {
  const { kind, time } = event;
  if (unfencing !== null)
    return !isDeparture(event) && (time ?? Infinity) - (unfencing.time ?? 0) <= CLOCK_SKEW_MS;
  if (kind === 'unfenced') return true;
  // The old session can expire after the new process has started, and only then does that register.
  if (start !== null)
    return (
      (kind === 'fenced' || (!isDeparture(event) && !isOfProcess(event))) &&
      (time ?? 0) - (start.time ?? 0) <= RECOVERY_MS
    );
  // A broker with a failed log directory keeps running unless it halts.
  const [first] = leaving;
  if (first?.kind === 'logDirFailed' && leaving.every((each) => each.kind === first.kind))
    return kind !== 'controlledShutdown' && (time ?? 0) - (first.time ?? 0) <= RECOVERY_MS;
  // Without the line of its start, a broker would seem to be away ever since.
  return !isDeparture(event) || (time ?? 0) - (leaving.at(-1)?.time ?? 0) <= LONGEST_STOP_MS;
}

/**
 * A symptom belongs to an outage of its broker at that time, or to one of the follower that logged it, whichever the
 * controller noticed first. The rest are outages of their own. Those with the most evidence come first, because they may explain the others.
 */
function withSymptoms(logged: readonly Lines[], symptoms: readonly Symptom[]): Lines[] {
  const timeline = new LinesByTime(logged);
  const loggedAt = (broker: number | null, { from, until }: Symptom): Lines | undefined =>
    timeline.at(broker, { earliest: from, latest: until }).find(isLost);
  const rest = symptoms.filter((symptom) => {
    const [ofObserver, ofBroker] = [
      loggedAt(symptom.observer, symptom),
      loggedAt(symptom.broker, symptom),
    ];
    const isFirst =
      (ofObserver?.leaving[0]?.time ?? Infinity) < (ofBroker?.leaving[0]?.time ?? Infinity);
    if (isFirst) ofObserver?.symptoms.push(symptom);
    return !isFirst;
  });
  const rankOf = (run: readonly Symptom[]): number =>
    run.some((each) => !isObserved(each)) ? Infinity : observersOf(run).length;
  for (const run of runsOf(rest).sort((one, other) => rankOf(other) - rankOf(one) || 0)) {
    const [{ broker, from }] = run;
    const time = { earliest: from, latest: Math.max(...run.map(({ until }) => until)) };
    const sign = run.find(({ kind }) => kind === 'noConnection' || kind === 'uncleanStart')?.kind;
    const [observer = null, ...others] = observersOf(run);
    const found =
      timeline.at(broker, time, sign)[0] ??
      timeline
        .at(others.length === 0 ? observer : null, time)
        .find((lines) => !mayBeLink(outageOf(lines)));
    if (found !== undefined) found.symptoms.push(...run);
    else timeline.add({ ...noLines(broker), symptoms: [...run] });
  }
  return timeline.all;
}

const byBeginning = bisector((entry: { readonly time: number }) => entry.time);

/** One broker's outages follow each other, so only those next to a time can reach it. */
class LinesByTime {
  readonly all: Lines[] = [];
  private readonly byBroker = new Map<
    number | null,
    { time: number; order: number; lines: Lines }[]
  >();

  constructor(logged: readonly Lines[]) {
    for (const lines of logged) this.add(lines);
  }

  add(lines: Lines): void {
    const order = this.all.push(lines);
    const time = reachOf(lines).earliest;
    const own = this.byBroker.get(lines.broker) ?? [];
    this.byBroker.set(lines.broker, own);
    if (time < Infinity) own.splice(byBeginning.right(own, time), 0, { time, order, lines });
  }

  /** In the order in which they were added. */
  at(broker: number | null, time: Bounds, sign?: Symptom['kind']): Lines[] {
    const own = this.byBroker.get(broker) ?? [];
    const next = byBeginning.right(own, time.earliest);
    return own
      .slice(Math.max(0, next - 2), next + 2)
      .sort((one, other) => one.order - other.order)
      .map(({ lines }) => lines)
      .filter((lines) => overlaps(reachOf(lines, sign), time));
  }
}

function isLost({ leaving: [first] }: Lines): boolean {
  return first?.kind === 'fenced' || first?.kind === 'zkSessionLost';
}

/** The failures of all followers to reach one broker in one period. What a broker logs of itself stands alone. */
function runsOf(symptoms: readonly Symptom[]): [Symptom, ...Symptom[]][] {
  const runs: [Symptom, ...Symptom[]][] = [];
  const open = new Map<number, { run: Symptom[]; until: number }>();
  for (const symptom of symptoms) {
    const last = isObserved(symptom) ? open.get(symptom.broker) : undefined;
    if (last !== undefined && symptom.from <= last.until + RETRY_MS) {
      last.run.push(symptom);
      last.until = Math.max(last.until, symptom.until);
      continue;
    }
    const run: [Symptom] = [symptom];
    runs.push(run);
    if (isObserved(symptom)) open.set(symptom.broker, { run, until: symptom.until });
  }
  return runs;
}

function observersOf(symptoms: readonly Symptom[]): Brokers {
  return ascending(symptoms.flatMap(({ observer }) => observer ?? []));
}

/**
 * When a symptom can belong to these lines. With a `sign` that the broker was down, that can be long before its start. A
 * failure that begins after the start is another outage, but a new process can take a while to find its logs unclean.
 */
function reachOf({ leaving, start, unfencing, symptoms }: Lines, sign?: Symptom['kind']): Bounds {
  const times = [
    ...[...leaving, start, unfencing].flatMap((event) => event?.time ?? []),
    ...symptoms.flatMap(({ from, until }) => [from, until]),
  ];
  const isStartOnly = leaving.length === 0 && (start ?? unfencing) !== null;
  const isOpen =
    unfencing === null && (start === null ? leaving.length > 0 : sign === 'uncleanStart');
  return {
    earliest: Math.min(...times) - (isStartOnly && sign !== undefined ? LONGEST_STOP_MS : 0),
    latest: Math.max(...times) + (isOpen ? UNNOTICED_MS : 0),
  };
}

function outageOf(lines: Lines, isZooKeeper = false): Outage {
  const { broker, leaving, start, unfencing, symptoms } = lines;
  const [first] = leaving;
  // ZooKeeper's controller also reports a start when a running broker gets a new session.
  const isNewProcess =
    start !== null &&
    (isOfProcess(start) || !(isZooKeeper || leaving.some(({ kind }) => kind === 'zkSessionLost')));
  const cause = causeOf(lines, isNewProcess);
  const hasRestarted =
    start !== null && (isNewProcess || cause === 'shutdown' || cause === 'crash');
  const own = symptoms.filter((symptom) => symptom.broker === broker);
  const signs = own.filter(({ kind }) => kind !== 'uncleanStart');
  const known = { ...lines, cause, hasRestarted, observers: observersOf(own) };
  const isAnnounced = first?.kind === 'controlledShutdown' || first?.kind === 'logDirFailed';
  const latest = Math.min(
    (first ?? start ?? unfencing)?.time ?? Infinity,
    ...(isAnnounced ? [] : own.map(({ from }) => from)),
  );
  if (latest === Infinity)
    return { ...known, began: null, removal: null, ended: NEVER, window: exactly(-Infinity) };
  const unnoticedMs = leaving.length + signs.length > 0 ? UNNOTICED_MS : LONGEST_STOP_MS;
  const began = { earliest: latest - (isAnnounced || cause === 'pause' ? 0 : unnoticedMs), latest };
  const lastSign = Math.max(latest, ...own.map(({ until }) => until));
  const removal = removalOf(lines, began, signs);
  const ended = endOf(lines, lastSign, cause);
  const until = removal === null ? lastSign + UNNOTICED_MS : ended.earliest;
  return { ...known, began, removal, ended, window: { earliest: began.earliest, latest: until } };
}

function endOf({ leaving, start, unfencing }: Lines, lastSign: number, cause: OutageCause): Bounds {
  const backAt = (unfencing ?? start)?.time ?? null;
  if (backAt === null)
    return leaving.length > 0
      ? NEVER
      : { earliest: lastSign, latest: cause === 'pause' ? lastSign : Infinity };
  // With KRaft, a process serves nothing until it is unfenced.
  const isServing = unfencing !== null || leaving.some(({ kind }) => kind === 'zkSessionLost');
  return { earliest: backAt, latest: isServing ? backAt : Infinity };
}

/** A broker that starts was removed before, and its followers stop fetching from it when that happens. */
function removalOf(
  { leaving, start, unfencing }: Lines,
  began: Bounds,
  signs: readonly Symptom[],
): Outage['removal'] {
  const logged = leaving.find(({ kind }) => kind !== 'logDirFailed');
  const event = logged ?? start ?? unfencing;
  if (typeof event?.time !== 'number') return null;
  if (logged !== undefined) return { event, time: exactly(event.time) };
  if (signs.length === 0) return { event, time: { ...began, latest: event.time } };
  const lastFetch = Math.max(...signs.map(({ until }) => until));
  return { event, time: { earliest: began.latest, latest: Math.min(lastFetch, event.time) } };
}

function causeOf(
  { broker, leaving, start, unfencing, symptoms }: Lines,
  isNewProcess: boolean,
): OutageCause {
  const has = (kind: Symptom['kind']): boolean => symptoms.some((each) => each.kind === kind);
  const [first] = leaving;
  if (first?.kind === 'logDirFailed' || has('offlineLogs')) return 'failedDirectory';
  if (first?.kind === 'controlledShutdown' || first?.kind === 'stopped') return 'shutdown';
  if (has('uncleanStart')) return 'crash';
  if (has('pause')) return 'pause';
  // A log that begins with the fencing may have lost the lines of a shutdown.
  const hasNoShutdown =
    first?.lines[0]?.line !== 1 && leaving.every(({ kind }) => kind === first?.kind);
  if (isNewProcess) return first !== undefined && hasNoShutdown ? 'likelyCrash' : 'unknown';
  const backAt = (unfencing ?? start)?.time ?? -Infinity;
  const wasRunning = symptoms.some(
    (each) =>
      each.observer === broker &&
      each.broker !== broker &&
      (each.time ?? Infinity) < backAt - CLOCK_SKEW_MS,
  );
  if (wasRunning) return 'network';
  const hasNoRestart = first !== undefined && unfencing !== null && !isOfProcess(unfencing);
  return (hasNoRestart && !has('noConnection')) || has('noZooKeeper')
    ? 'pauseOrNetwork'
    : 'unknown';
}
