/** Sorts the brokers' events, and the symptoms that they log of each other, into one group for each outage. */
import { bisector } from 'd3';
import type { BrokerEvent, Brokers, Symptom } from '../evidence';
import { ascending } from '../explain/partition';
import { RETRY_MS } from '../store/symptoms';
import { CLOCK_SKEW_MS, overlaps, type Bounds } from './bounds';

/** How long before the first line about it a broker can have failed: a session, or the timeout of a fetch. */
export const UNNOTICED_MS = 30_000;
/** How long a process can take from its start until it is in its ISRs again. */
export const RECOVERY_MS = 120_000;
/** Lines about a stop that are further apart belong to different stops. */
export const LONGEST_STOP_MS = 10 * 60_000;

export interface Lines {
  readonly broker: number;
  /** Fencing, shutdown and the like. */
  readonly leaving: BrokerEvent[];
  start: BrokerEvent | null;
  unfencing: BrokerEvent | null;
  readonly symptoms: Symptom[];
}

export function linesOfOutages(
  events: readonly BrokerEvent[],
  symptoms: readonly Symptom[],
): Lines[] {
  return withSymptoms(linesOfEvents(events), symptoms);
}

export function isDeparture({ kind }: BrokerEvent): boolean {
  return kind !== 'unfenced' && kind !== 'registered' && kind !== 'restarted';
}

/** Only one follower's failures show it, so the fault may be in the link between the two. */
export function mayBeLink({ broker, leaving, start, symptoms }: Readonly<Lines>): boolean {
  if (leaving.length > 0 || start !== null || !symptoms.every(isObserved)) return false;
  return observersOf(symptoms.filter((each) => each.broker === broker)).length < 2;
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
      timeline.at(others.length === 0 ? observer : null, time).find((lines) => !mayBeLink(lines));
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

export function observersOf(symptoms: readonly Symptom[]): Brokers {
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
