/** Splits the history of one partition into changes, and finds the cause of each. */
import { groupBy } from '../../../core/group-by';
import {
  NO_LEADER,
  type Brokers,
  type LineForm,
  type PartitionEvidence,
  type PartitionState,
} from '../../evidence';
import { fullestIsr, isBelowMinIsr, missingFromIsr, without } from '../../explain/partition';
import { proposalFor } from '../../explain/sequence';
import { beforeFirst, firstIsr, withBlackouts } from './inferred';
import { isElectedOutsideIsr } from './outside-isr';
import { beginningOf, type Cause, type Outages } from './outages';

/** What a change does to a partition, as bits, with the most telling last. */
export const EFFECTS = {
  rejoined: 1,
  lostReplica: 2,
  regainedLeader: 4,
  newLeader: 8,
  belowMinIsr: 16,
  offline: 32,
} as const;
export type Effect = keyof typeof EFFECTS;

/** The kinds of change that no line about a broker explains. */
export type OwnCause =
  /** A leader removes a follower, or takes it back. */
  | 'lag'
  /** A broker leaves an ISR, and the lines do not say why. */
  | 'departure'
  | 'rejoin'
  | 'preferredElection'
  | 'leaderMove'
  | 'uncleanElection'
  /** No line marks it as unclean. */
  | 'electionOutsideIsr'
  | 'reassignment';

export interface Change {
  readonly cause: Cause | OwnCause;
  readonly effects: number;
  /** The broker that left, joined or took over. */
  readonly broker: number;
  /** The ISR lacked a replica before this change. */
  readonly wasShort: boolean;
  readonly leader: number | null;
  readonly time: number | null;
  readonly state: PartitionState;
  readonly stateIndex: number;
}

/** A partition's condition from a time on. */
export interface Condition {
  readonly time: number;
  readonly isUnderReplicated: boolean;
  readonly isOffline: boolean;
}

export interface ChangeListener {
  change(change: Change): void;
  condition(condition: Condition): void;
}

/** The last values that any line gave. */
interface Known {
  readonly leader: number | null;
  readonly isr: Brokers | null;
  readonly adding: Brokers | null;
  readonly isBelowMinIsr: boolean;
}

const LEADER_AT_WORK: readonly LineForm[] = [
  'shrinkingIsr',
  'expandingIsr',
  'isrUpdated',
  'notEnoughReplicas',
];

export interface Sources {
  readonly outages: Outages;
  /** A metadata dump would show every fencing, so a shrink without one is the leader's. */
  readonly hasBrokerRecords: boolean;
  /** A KRaft controller would log every unclean election. */
  readonly hasKraftController: boolean;
}

export function findChanges(
  partition: PartitionEvidence,
  { outages, hasBrokerRecords, hasKraftController }: Sources,
  listener: ChangeListener,
): void {
  const { states, facts, fromMetadataDump } = partition;
  const factsAfter = facts.length === 0 ? null : groupBy(facts, ({ afterState }) => afterState);
  let fullSize = partition.replicas === null ? fullestIsr(partition).length : 0;
  const lagging = new Set<number>();
  let known: Known | null = null;

  let previous: PartitionState | undefined;
  let wasInferred = false;
  for (const { state, stateIndex, isInferred } of withBlackouts(partition, outages)) {
    // An undated output comes first in the history, whenever it was taken.
    const isFirstDated = state.time !== null && previous?.time === null && !fromMetadataDump;
    const isUnordered = (state.orderUnknown && !wasInferred) || isFirstDated;
    const before: Known =
      known === null || isUnordered
        ? firstKnown(state, partition, outages)
        : { ...known, isr: known.isr ?? firstIsr(state, previous, partition, outages) };
    fullSize = Math.max(fullSize, before.isr?.length ?? 0);
    const leader: number | null = state.leader ?? before.leader;
    const lastLeader = before.leader === NO_LEADER ? null : before.leader;
    const isLeaderGone = lastLeader !== null && leader !== lastLeader;
    // Only the new leader logs the ISR, and a leader that has left an ISR because of an outage is in none.
    const leaderOutage = isLeaderGone ? outageOfLeader(lastLeader, state, outages) : undefined;
    const isr: Brokers | null =
      state.isr ??
      (leaderOutage && before.isr ? without(before.isr, [leaderOutage.broker]) : before.isr);
    const replicas = state.replicas ?? partition.replicas;
    const isBelow = isr !== null && isBelowMinIsr({ ...state, leader, isr }, partition) === true;
    const isOffline = leader === NO_LEADER;
    // A broker logs that there was no leader only when it is back.
    const time = isOffline && leaderOutage ? beginningOf(leaderOutage) : state.time;
    const wasShort = before.isr !== null && before.isr.length < (replicas?.length ?? fullSize);
    const report = (cause: Change['cause'], effects: number, broker: number): void => {
      listener.change({ cause, effects, broker, wasShort, leader, time, state, stateIndex });
    };

    // The last member of a partition without a leader had left already, although the ISR listed it.
    const leaving = new Set(before.leader === NO_LEADER ? [] : without(before.isr, isr));
    if (isLeaderGone && (isOffline || leaderOutage)) leaving.add(lastLeader);
    for (const broker of leaving) {
      const wasLeader = isLeaderGone && broker === lastLeader;
      const cause = (wasLeader ? leaderOutage : outages.causing(broker, time))?.departure;
      const isByLeader =
        !wasLeader &&
        (state.lines.some(({ form }) => form === 'isrUpdated') ||
          proposalFor(state, factsAfter?.get(stateIndex - 1) ?? []) !== null ||
          (fromMetadataDump && hasBrokerRecords));
      const isUnassigned = state.replicas?.includes(broker) === false;
      const ofLeader = isOffline ? EFFECTS.offline : EFFECTS.newLeader;
      if (cause === undefined && isByLeader && !isUnassigned) lagging.add(broker);
      // The unclean election has a change of its own.
      if (cause === undefined && state.unclean === true) continue;
      report(
        isUnassigned ? 'reassignment' : (cause ?? (isByLeader ? 'lag' : 'departure')),
        EFFECTS.lostReplica |
          (wasLeader ? ofLeader : 0) |
          (isBelow && !before.isBelowMinIsr ? EFFECTS.belowMinIsr : 0),
        broker,
      );
    }

    const reportReturn = (broker: number, effect: number): void => {
      const outage = outages.latest(broker, time);
      const isAfterLag = lagging.delete(broker);
      if (outage !== undefined && !isAfterLag)
        outage.servedAt = Math.min(outage.servedAt ?? Infinity, time ?? 0);
      report(isAfterLag ? 'lag' : (outage?.comeback ?? 'rejoin'), effect, broker);
    };
    const isElected = leader !== null && !isOffline && leader !== before.leader;
    if (leader !== null && state.unclean === true)
      report('uncleanElection', EFFECTS.newLeader, leader);
    else if (
      isElected &&
      !isInferred &&
      !hasKraftController &&
      isElectedOutsideIsr(partition, stateIndex)
    )
      report('electionOutsideIsr', EFFECTS.newLeader, leader);
    else if (isElected && before.leader === NO_LEADER) {
      // A follower that was removed for lagging cannot have caught up without a leader.
      if (lagging.delete(leader)) report('leaderMove', EFFECTS.regainedLeader, leader);
      else reportReturn(leader, EFFECTS.regainedLeader);
    } else if (isElected && lastLeader !== null && !leaving.has(lastLeader)) {
      const epochs = (state.leaderEpoch ?? 0) - (previous?.leaderEpoch ?? Infinity);
      const isPreferred = replicas?.[0] === leader && state.isr !== null && epochs <= 1;
      // A leader writes these lines at any time after its election, so they show neither when nor why it moved.
      if (!state.lines.slice(0, 1).some(({ form }) => LEADER_AT_WORK.includes(form)))
        report(isPreferred ? 'preferredElection' : 'leaderMove', EFFECTS.newLeader, leader);
    }
    // Without ELR, a partition that has no leader still lists its last member, which has not come back.
    for (const broker of isOffline ? [] : without(isr, before.isr)) {
      if (before.adding?.includes(broker) === true)
        report('reassignment', EFFECTS.rejoined, broker);
      // A broker that is elected from outside the ISR has not caught up with anyone.
      else if (!(isElected && broker === leader && isr?.length === 1))
        reportReturn(broker, EFFECTS.rejoined);
    }

    const details = factsAfter?.get(stateIndex)?.findLast(({ kind }) => kind === 'detailsChanged');
    const adding = details?.kind === 'detailsChanged' ? details.addingReplicas : null;
    [previous, wasInferred] = [state, isInferred];
    // Who ended a time without a leader is only a guess, which must not count as a move later.
    known = {
      leader: isInferred && !isOffline ? null : leader,
      isr,
      adding: adding ?? state.addingReplicas,
      isBelowMinIsr: isBelow,
    };
    if (time === null) continue;
    const isShort =
      isr !== null &&
      (replicas === null
        ? isr.length < fullSize
        : missingFromIsr({ ...state, isr, replicas }).length > 0);
    listener.condition({ time, isOffline, isUnderReplicated: isShort });
  }

  const end = states.at(-1);
  if (end?.isr && end.time !== null && end.leader !== NO_LEADER)
    outages.noteInSync(end.isr, end.time);
  const last = facts.at(-1);
  if (last?.kind === 'topicDeleted' && last.time !== null)
    listener.condition({ time: last.time, isOffline: false, isUnderReplicated: false });
}

function firstKnown(state: PartitionState, partition: PartitionEvidence, outages: Outages): Known {
  const { leader, isr } = beforeFirst(state, partition, outages);
  return { leader, isr, adding: state.addingReplicas, isBelowMinIsr: false };
}

function outageOfLeader(broker: number, { leader, time }: PartitionState, outages: Outages) {
  const outage = outages.causing(broker, time);
  if (outage !== undefined || leader !== NO_LEADER) return outage;
  const latest = outages.latest(broker, time);
  return latest?.departure === null ? undefined : latest;
}
