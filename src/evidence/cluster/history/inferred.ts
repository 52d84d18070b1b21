/** The states of a partition that no line gives, but that follow from the outages of its brokers and from failed elections. */
import {
  NO_LEADER,
  type Brokers,
  type PartitionEvidence,
  type PartitionState,
} from '../../evidence';
import { isSnapshotLine, sameBrokers, without } from '../../explain/partition';
import { deletionTime } from './incarnations';
import { beginningOf, returnOf, type Outage, type Outages } from './outages';

/** How far the clocks of brokers can differ, and how soon after its return a broker logs what it leads. */
const SKEW_MS = 5_000;
const LOGGED_WITHIN_MS = 120_000;

export interface Step {
  readonly state: PartitionState;
  /** For an inferred state, that of the nearest real one. */
  readonly stateIndex: number;
  readonly isInferred: boolean;
  /** Only an output shows it, so it began at some time before its own. */
  readonly isFromOutput: boolean;
}

/** A time during which all brokers that could lead were away. `last` is the one that left last. */
interface OfflinePeriod {
  readonly last: Outage;
  readonly from: number;
  /** When the first of them was back. */
  readonly firstReturn: number | null;
}

/**
 * The partition's states, and between them the times without a leader (EL-7). No broker logs those, because none that
 * holds an in-sync replica is running.
 */
export function withOfflinePeriods(
  partition: PartitionEvidence,
  outages: Outages,
  hasOutputs: boolean,
): Step[] {
  const { states, replicas, fromMetadataDump } = partition;
  const real = states.map((state, stateIndex) => ({
    state,
    stateIndex,
    isInferred: false,
    isFromOutput: isFromOutput(state),
  }));
  const isKept = ({ stateIndex }: Step): boolean => !isEarlyCopy(states, stateIndex);
  const failures = failedElections(partition);
  if (fromMetadataDump || outages.causes.length + failures.size === 0) return real.filter(isKept);
  // With only a controller's log, the ISR after a reassignment is unknown.
  const reassigned = new Set(
    partition.facts.flatMap(({ lines, afterState }) =>
      lines[0]?.form === 'assignmentChange' ? afterState : [],
    ),
  );
  // A partition that the outputs lack may have been deleted after its last line.
  const mayBeGone =
    hasOutputs &&
    partition.lastOutput === null &&
    deletionTime(partition) === null &&
    !failures.has(states.length - 1);
  const steps: Step[] = [];
  for (let index = 0; index <= states.length - Number(mayBeGone); index += 1) {
    const [before, next] = [states[index - 1], states[index]];
    const since = before?.time ?? null;
    const template = before ?? next;
    const isOpen =
      since === null
        ? next !== undefined && next.time !== null
        : before?.leader !== NO_LEADER && next?.time !== null;
    const members = (since === null ? null : before?.isr) ?? replicas;
    if (isOpen && members !== null && template !== undefined && !reassigned.has(index - 1)) {
      const stateIndex = Math.max(0, index - 1);
      const infer = (values: Partial<PartitionState>, isOutput = false): void => {
        const state = { ...template, ...UNLOGGED, ...values };
        steps.push({ state, stateIndex, isInferred: true, isFromOutput: isOutput });
      };
      const until = next?.time ?? deletionTime(partition) ?? Infinity;
      const periods = offlinePeriodsOf(members, { since, until }, outages)
        .filter(
          (each) => fits(each, next, outages) && (since !== null || showsItExisted(next, each)),
        )
        .map(({ last, from }) => ({ broker: last.broker, from, end: returnOf(last) }));
      const [failedAt, leader] = [failures.get(index - 1), before?.leader ?? NO_LEADER];
      if (
        periods.length === 0 &&
        failedAt !== undefined &&
        leader !== NO_LEADER &&
        next?.leader !== NO_LEADER
      )
        periods.push({ broker: leader, from: failedAt, end: null });
      for (const { broker, from, end } of periods) {
        infer({ leader: NO_LEADER, isr: [], time: from, previousLeader: broker });
        if (end !== null && end + LOGGED_WITHIN_MS < until && next?.leader !== NO_LEADER)
          infer({ leader: broker, isr: [broker], time: end });
        // An output that repeats the last state has no step of its own.
        else if (until === Infinity && isLedInLaterOutput(partition, broker))
          infer(
            { leader: broker, isr: [broker], time: partition.lastOutput?.takenAt ?? null },
            true,
          );
      }
    }
    const step = real[index];
    if (step !== undefined && isKept(step)) steps.push(step);
  }
  return steps;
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

function isLedInLaterOutput(
  { lastOutput, lateOutages }: PartitionEvidence,
  broker: number,
): boolean {
  return lastOutput !== null && lastOutput.leader !== NO_LEADER && !lateOutages.includes(broker);
}

/** If the steps end with an inferred time without a leader, the broker that left last. */
export function lastToLead(steps: readonly Step[]): number | null {
  const last = steps.at(-1);
  return last?.isInferred === true && last.state.leader === NO_LEADER
    ? last.state.previousLeader
    : null;
}

/**
 * With a clock that is a little behind, a follower logs a new ISR before the leader proposes it. The proposal names the old
 * ISR, which then seems to return, and the same partition epoch follows again.
 */
function isEarlyCopy(states: readonly PartitionState[], index: number): boolean {
  const [early, proposed, again] = [states[index], states[index + 1], states[index + 2]];
  return (
    early !== undefined &&
    early.partitionEpoch !== null &&
    proposed?.partitionEpoch === null &&
    again?.partitionEpoch === early.partitionEpoch &&
    again.leader === early.leader &&
    sameBrokers(again.isr, early.isr)
  );
}

function isFromOutput({ lines }: PartitionState): boolean {
  return lines.slice(0, 1).some(isSnapshotLine);
}

const UNLOGGED = {
  leaderEpoch: null,
  previousLeader: null,
  unclean: null,
  underMinIsr: null,
  orderUnknown: false,
  lines: [],
} as const;

function offlinePeriodsOf(
  members: Brokers,
  { since, until }: { since: number | null; until: number },
  outages: Outages,
): OfflinePeriod[] {
  const earliest = (since ?? -Infinity) - SKEW_MS;
  const periods = members.flatMap((broker) =>
    outages.between(broker, since ?? -Infinity, until).flatMap((last) => {
      const from = beginningOf(last) ?? NaN;
      const all = members.map((member) => outages.latest(member, from));
      const isAway = (outage: Outage | undefined): boolean =>
        outage !== undefined &&
        outage.departure !== null &&
        outage.departure.kind !== 'logDirFailed' &&
        (beginningOf(outage) ?? -Infinity) >= earliest &&
        (returnOf(outage) ?? Infinity) > from;
      if (!all.every(isAway)) return [];
      const firstReturn = Math.min(...all.map((outage) => returnOf(outage) ?? Infinity));
      return { last, from, firstReturn: firstReturn === Infinity ? null : firstReturn };
    }),
  );
  return periods.sort((one, other) => one.from - other.from);
}

/** A leader in the next state, before any of the brokers was back, shows that the last ISR was out of date. */
function fits(
  { last, from, firstReturn }: OfflinePeriod,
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
function showsItExisted(first: PartitionState | undefined, { last }: OfflinePeriod): boolean {
  if (first === undefined) return false;
  if (first.leader === NO_LEADER) return true;
  const isAtReturn = (first.time ?? Infinity) <= (returnOf(last) ?? Infinity) + LOGGED_WITHIN_MS;
  return isAtReturn && (first.leaderEpoch ?? 0) > 0;
}

/**
 * What held just before a partition's first line. Logs that begin with an incident have no earlier state, but a broker
 * that is missing in a state logged as it went away was in the ISR, and the new leader names the one before it.
 */
export function beforeFirst(
  state: PartitionState,
  partition: PartitionEvidence,
  outages: Outages,
): Pick<PartitionState, 'leader' | 'isr'> {
  const { leader, leaderEpoch, isr, time, lines, previousLeader } = state;
  if (time === null || isr === null || isFromOutput(state)) return state;
  // A ZooKeeper controller logs this only for an election, and does not name the old leader.
  const isElection = leaderEpoch !== 0 && lines.some(({ form }) => form === 'changedPartition');
  // A later list can be from after a reassignment, so the first is the best, and the old leader counts in any case.
  const listed =
    state.replicas ??
    partition.states.find(({ replicas }) => replicas !== null)?.replicas ??
    partition.replicas;
  const holders = new Set([
    ...(listed ?? (isElection ? outages.brokers : [])),
    previousLeader ?? NO_LEADER,
  ]);
  // It has left the ISR in this change, although no line may say why.
  const isFormerLeader = (broker: number): boolean =>
    leaderEpoch !== 0 && broker === previousLeader && listed?.includes(broker) !== false;
  const gone = without([...holders], isr).filter(
    (broker) => isFormerLeader(broker) || outages.causing(broker, time),
  );
  const named = previousLeader ?? (isElection ? lastToLeave(gone, time, outages) : null);
  const isNamedKnown = named !== null && (isr.includes(named) || gone.includes(named));
  const isGuess = isElection && listed === null;
  return {
    leader: isNamedKnown ? named : leader,
    isr: [...isr, ...gone.filter((broker) => !isGuess || broker === named)],
  };
}

/** The ISR before `state`, if earlier lines give none. A new partition's ISR has every replica that is running. */
export function firstIsr(
  state: PartitionState,
  previous: PartitionState | undefined,
  partition: PartitionEvidence,
  outages: Outages,
): Brokers | null {
  const isFirstChange = previous?.partitionEpoch === 0 && state.partitionEpoch === 1;
  const replicas = state.replicas ?? partition.replicas;
  const isCreatedWhole =
    isFirstChange &&
    replicas?.every((broker) => {
      const outage = outages.latest(broker, previous.time);
      return outage === undefined || (returnOf(outage) ?? Infinity) <= (previous.time ?? 0);
    });
  return isCreatedWhole === true ? replicas : beforeFirst(state, partition, outages).isr;
}

function lastToLeave(brokers: Brokers, time: number, outages: Outages): number | null {
  const leftAt = (broker: number): number => {
    const outage = outages.causing(broker, time);
    return (outage && beginningOf(outage)) ?? -Infinity;
  };
  return brokers.toSorted((one, other) => leftAt(other) - leftAt(one))[0] ?? null;
}
