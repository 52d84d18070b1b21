/**
 * The changes between two states of a partition that follow from its brokers' outages. The controller takes a broker that
 * it fences out of every ISR, whether or not a line of the partition says so, and no broker logs a partition whose whole
 * ISR is down (EL-7).
 *
 * The last logged ISR may be outdated, so harm counts as proven only if the replicas that are not away would allow no better.
 */
import { NO_LEADER, type Brokers, type PartitionState } from '../evidence';
import { isFromOutput } from '../explain/partition';
import { CLOCK_SKEW_MS, type Bounds } from './bounds';
import type { Change, Condition } from './change';
import { lastInSync, mayBeLast } from './last-in-sync';
import { showsDeparture, type Outage, type Outages } from './outages';

/** A controller elects a broker as it returns, and that broker logs it once it has applied the change. */
const ELECTED_WITHIN_MS = 15_000;

export interface Gap {
  /** What the state before it shows. */
  readonly known: Condition;
  /** The ISR in `known` is taken from the next state, so it may have had more members. */
  readonly isIsrAssumed: boolean;
  /** The outages that have taken brokers out of that ISR. */
  readonly absences: readonly Outage[];
  /** The lines would show the rejoin of a broker that was back by this time. */
  readonly showsRejoinsUntil: number;
  /** When that was logged. Before the first state, an outage must have lasted until `since` instead. */
  readonly since: number;
  /** When the leader last logged an update to that same ISR, so that its members were back. */
  readonly restoredAt: number;
  readonly isBeforeFirst: boolean;
  /** The state after it, and its time or that of the topic's deletion. */
  readonly next: PartitionState | undefined;
  readonly until: number;
  /** An output that repeats the last state, with the members of its ISR that have not been away since. */
  readonly lastSeen: { readonly time: number; readonly isr: Brokers } | null;
  readonly replicas: Brokers | null;
  readonly minIsr: number | null;
  /** A line shows that an election found no candidate. */
  readonly hasFailedElection: boolean;
}

export type Inferred = Pick<Change, 'after' | 'left' | 'joined'> & {
  readonly time: Bounds;
};

type Removed = Outage & { readonly removal: NonNullable<Outage['removal']> };

/** `used` are the outages that have changed the partition already. */
export function inferredIn(gap: Gap, outages: Outages, used: ReadonlySet<Outage>): Inferred[] {
  const { known, next, until } = gap;
  if (known.leader === NO_LEADER) return [];
  const inSync = known.isr ?? gap.replicas ?? (known.leader === null ? [] : [known.leader]);
  const absences = gap.absences.filter(({ ended }) => ended.earliest > gap.showsRejoinsUntil);
  const members = [...new Set([...inSync, ...absences.map(({ broker }) => broker)])];
  const changes: Inferred[] = [];
  let away: Outage[] = absences;
  let { leader } = known;

  /** A broker that is back may be in the ISR again at any time. */
  function noteBack(back: readonly Outage[], latest: number): void {
    if (back.length === 0) return;
    away = away.filter((outage) => !back.includes(outage));
    const earliest = Math.max(
      gap.since,
      Math.min(
        ...back.map(({ ended, removal }) =>
          ended.earliest < Infinity ? ended.earliest : (removal?.time.latest ?? 0),
        ),
      ),
    );
    const isr = members.filter((id) => away.every(({ broker }) => broker !== id));
    changes.push({
      time: { earliest, latest },
      after: {
        ...known,
        leader: null,
        isr,
        isBelowMinIsr: false,
        isUnderReplicated: isr.length < (gap.replicas ?? members).length,
      },
      left: [],
      joined: back.map((outage) => ({ broker: outage.broker, reason: 'outage', outage })),
    });
  }

  for (const outage of removalsIn(gap, members, outages, used)) {
    const { broker, removal } = outage;
    const time = removal.time.latest;
    noteBack(
      away.filter((each) => backBy(each, gap) <= time),
      until,
    );
    away = [...away, outage];
    const isr = members.filter((id) => away.every((each) => each.broker !== id));
    const present = gap.replicas?.filter((id) => id !== broker && !outages.absenceAt(id, time));
    // The list can be from after a reassignment, and an ISR can show a return that no other line does.
    const atMost = present && new Set([...present, ...isr]).size;
    const isOffline = isr.length === 0 && (atMost === 0 || isConfirmed(gap, broker, time, outages));
    const isRuledOut = next?.leader === NO_LEADER && mayBeLast(next)?.includes(broker) === false;
    const minimum = Math.min(gap.minIsr ?? 0, gap.replicas?.length ?? 0);
    if (leader === broker) leader = null;
    changes.push({
      time: removal.time,
      after: {
        leader: isOffline ? NO_LEADER : leader,
        isr: known.isr === null && isr.length > 0 ? null : isr,
        isBelowMinIsr: isr.length > 0 && (atMost ?? Infinity) < minimum,
        isUnderReplicated: true,
        mayBeOffline:
          isr.length === 0 && !isOffline && !isRuledOut && (known.isr ?? gap.replicas) !== null,
      },
      left: [{ broker, reason: 'outage', outage }],
      joined: [],
    });
  }
  if (next !== undefined) return changes;
  const { time = Infinity, isr = [] } = gap.lastSeen ?? {};
  noteBack(
    away.filter(({ broker }) => isr.includes(broker)),
    time,
  );
  noteBack(
    away.filter(({ ended }) => ended.earliest < Infinity),
    Infinity,
  );
  return changes;
}

function backBy({ broker, removal, ended }: Outage, { known, restoredAt }: Gap): number {
  const isRestored =
    known.isr?.includes(broker) === true &&
    (removal?.time.latest ?? NaN) + CLOCK_SKEW_MS < restoredAt;
  return Math.min(ended.earliest, isRestored ? restoredAt : Infinity);
}

/** In order. A removal brings in those of the members that were away then, since what it does depends on them. */
function removalsIn(
  gap: Gap,
  members: Brokers,
  outages: Outages,
  used: ReadonlySet<Outage>,
): Removed[] {
  const isNew = (outage?: Outage): outage is Removed =>
    outage !== undefined && outage.removal !== null && !used.has(outage);
  const removals = new Set(
    members
      .flatMap((broker) => outages.during(broker, { earliest: gap.since, latest: gap.until }))
      .filter(isNew)
      .filter((outage) => isInside(outage, gap)),
  );
  for (const { removal } of gap.isBeforeFirst ? removals : [])
    for (const broker of members) {
      const absence = outages.absenceAt(broker, removal.time.latest);
      if (isNew(absence)) removals.add(absence);
    }
  return [...removals].sort((one, other) => one.removal.time.latest - other.removal.time.latest);
}

/** A removal at about the time of the next state is left to that state, which shows whether it came before or after. */
function isInside(outage: Removed, { since, isBeforeFirst, next, until }: Gap): boolean {
  const { broker, removal, ended } = outage;
  const time = removal.time.latest;
  const isAfterStart = isBeforeFirst
    ? showsDeparture(outage) && ended.earliest > since
    : time > since - CLOCK_SKEW_MS && Math.max(time, ended.earliest) > since + CLOCK_SKEW_MS;
  const isBack = next?.isr?.includes(broker) === true && ended.earliest <= until + CLOCK_SKEW_MS;
  return isAfterStart && (time < until - CLOCK_SKEW_MS || (time <= until && (isBack || !next)));
}

/** Whether later lines show that no other replica took over: there is still no leader, or a broker that was away is elected alone. */
function isConfirmed(gap: Gap, broker: number, time: number, outages: Outages): boolean {
  const { next, hasFailedElection, isIsrAssumed } = gap;
  if (hasFailedElection) return true;
  if (next?.leader === NO_LEADER) return lastInSync(next)?.includes(broker) ?? !isIsrAssumed;
  // A state cannot confirm what was assumed from it.
  if (isIsrAssumed) return false;
  if (typeof next?.leader !== 'number' || next.isr?.length !== 1 || isFromOutput(next))
    return false;
  const outage = outages.latest(next.leader, time);
  const backAt = outage?.ended.earliest ?? NaN;
  return backAt > time && Math.abs((next.time ?? NaN) - backAt) <= ELECTED_WITHIN_MS;
}
