/**
 * Finds the times without a leader (EL-7), from the outages of a partition's brokers and from failed elections. No broker logs
 * those, because none that holds an in-sync replica is running.
 *
 * A partition is never presumed offline because of a failed log directory on a broker that keeps running, after a reassignment that only a controller
 * logs, or after its last line if the outputs do not list it.
 */
import {
  NO_LEADER,
  type Brokers,
  type PartitionEvidence,
  type PartitionState,
} from '../../evidence';
import { deletionTime } from '../../explain/incarnations';
import { isFromOutput } from '../../explain/partition';
import { beginningOf, returnOf, type Outage, type Outages } from './outages';

/** How far the clocks of brokers can differ. */
const SKEW_MS = 5_000;
/** How soon after its return a broker logs what it leads. */
const LOGGED_WITHIN_MS = 120_000;
/** How soon a broker that halts after an I/O error is stopped or fenced: log.dir.failure.timeout.ms and a session. */
const HALTS_WITHIN_MS = 40_000;

export interface OfflinePeriod {
  /** The broker that left last. */
  readonly broker: number;
  readonly from: number;
  /** When that broker led again, if no line follows that would show it. */
  readonly ledAgainAt: number | null;
  /** Whether no state and no deletion follows. */
  readonly isLast: boolean;
}

/** A time during which all brokers that could lead were away. `last` is the one that left last. */
interface JointOutage {
  readonly last: Outage;
  readonly from: number;
  /** When the first of them was back. */
  readonly firstReturn: number | null;
}

/** A function that gives the periods just before a state, or after the last one. Null if the partition can have none. */
export function offlinePeriodsIn(
  partition: PartitionEvidence,
  outages: Outages,
  hasOutputs: boolean,
): ((stateIndex: number) => OfflinePeriod[]) | null {
  const { states, facts, replicas, fromMetadataDump, lastOutput } = partition;
  const failures = failedElections(partition);
  if (fromMetadataDump || outages.causes.length + failures.size === 0) return null;
  const deletedAt = deletionTime(partition);
  // With only a controller's log, the ISR after a reassignment is unknown.
  const unknownAfter = new Set(
    facts.flatMap(({ lines, afterState }) =>
      lines[0]?.form === 'assignmentChange' ? afterState : [],
    ),
  );
  // A partition that the outputs lack may have been deleted after its last line.
  if (hasOutputs && lastOutput === null && deletedAt === null && !failures.has(states.length - 1))
    unknownAfter.add(states.length - 1);

  return (index) => {
    const [before, next] = [states[index - 1], states[index]];
    const since = before?.time ?? null;
    const isOpen =
      next?.time !== null && (since === null ? next !== undefined : before?.leader !== NO_LEADER);
    const members = (since === null ? null : before?.isr) ?? replicas;
    if (!isOpen || members === null || unknownAfter.has(index - 1)) return [];
    const until = next?.time ?? deletedAt ?? Infinity;
    const [isLast, staysOffline] = [until === Infinity, next?.leader === NO_LEADER];
    const periods = jointOutagesOf(members, { since, until }, outages)
      .filter((each) => fits(each, next, outages) && (since !== null || showsItExisted(next, each)))
      .map(({ last, from }) => {
        const end = returnOf(last) ?? Infinity;
        const isUnlogged = end + LOGGED_WITHIN_MS < until && !staysOffline;
        return { broker: last.broker, from, ledAgainAt: isUnlogged ? end : null, isLast };
      });
    const [failedAt, leader] = [failures.get(index - 1), before?.leader ?? NO_LEADER];
    return periods.length > 0 || failedAt === undefined || leader === NO_LEADER || staysOffline
      ? periods
      : [{ broker: leader, from: failedAt, ledAgainAt: null, isLast }];
  };
}

/** When a ZooKeeper controller first found no running member of the ISR, by the state before. */
function failedElections({ facts }: PartitionEvidence): ReadonlyMap<number, number> {
  const times = new Map<number, number>();
  for (const fact of facts) {
    const isOffline =
      fact.kind === 'failedElection' && fact.strategy?.startsWith('OfflinePartition');
    if (isOffline === true && fact.time !== null && !times.has(fact.afterState))
      times.set(fact.afterState, fact.time);
  }
  return times;
}

function jointOutagesOf(
  members: Brokers,
  { since, until }: { since: number | null; until: number },
  outages: Outages,
): JointOutage[] {
  const earliest = (since ?? -Infinity) - SKEW_MS;
  const periods = members.flatMap((broker) =>
    outages.between(broker, since ?? -Infinity, until).flatMap((last) => {
      const from = beginningOf(last) ?? NaN;
      const all = members.map((member) => outages.latest(member, from));
      const isAway = (outage: Outage | undefined): boolean =>
        outage !== undefined &&
        outage.departure !== null &&
        isOfWholeBroker(outage) &&
        (beginningOf(outage) ?? -Infinity) >= earliest &&
        (returnOf(outage) ?? Infinity) > from;
      if (!all.every(isAway)) return [];
      const firstReturn = Math.min(...all.map((outage) => returnOf(outage) ?? Infinity));
      return { last, from, firstReturn: firstReturn === Infinity ? null : firstReturn };
    }),
  );
  return periods.sort((one, other) => one.from - other.from);
}

/** A failed log directory leaves the broker's other replicas online, unless the broker halts because of it. */
function isOfWholeBroker({ leaving }: Outage): boolean {
  const [first] = leaving;
  if (first?.kind !== 'logDirFailed') return true;
  const latest = (first.time ?? -Infinity) + HALTS_WITHIN_MS;
  return leaving.some(({ kind, time }) => kind !== 'logDirFailed' && (time ?? Infinity) <= latest);
}

/** A leader in the next state, before any of the brokers was back, shows that the last ISR was out of date. */
function fits(
  { last, from, firstReturn }: JointOutage,
  next: PartitionState | undefined,
  outages: Outages,
): boolean {
  if (next === undefined || next.leader === NO_LEADER) return true;
  // A topic that allows it gets an unclean leader at once (EL-6).
  if (next.unclean === true) return (next.time ?? Infinity) > from + SKEW_MS;
  // A broker that was away itself did not lead meanwhile. It was elected on its return, as from the ELR.
  const ofLeader = next.leader === null ? undefined : outages.latest(next.leader, from);
  const leaderReturn = ofLeader?.departure ? (returnOf(ofLeader) ?? -Infinity) : -Infinity;
  if (leaderReturn > from && (next.time ?? 0) >= leaderReturn - SKEW_MS) return true;
  if (firstReturn !== null) return (next.time ?? 0) >= firstReturn - SKEW_MS;
  // The logs can end before the return, which a later ISR then proves.
  const isLater = isFromOutput(next) || (next.time ?? 0) > from + LOGGED_WITHIN_MS;
  return isLater && next.isr?.includes(last.broker) === true;
}

/** A partition that first appears after an outage may have been created since, unless it is still without a leader or then gets one. */
function showsItExisted(first: PartitionState | undefined, { last }: JointOutage): boolean {
  if (first === undefined) return false;
  if (first.leader === NO_LEADER) return true;
  const isAtReturn = (first.time ?? Infinity) <= (returnOf(last) ?? Infinity) + LOGGED_WITHIN_MS;
  return isAtReturn && (first.leaderEpoch ?? 0) > 0;
}
