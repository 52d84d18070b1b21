/**
 * Splits the history of one partition into changes, and finds the cause of each.
 *
 * A shrink is put down to lag if its leader proposed it. An "ISR updated" line alone counts only if it has the very
 * next version and adds no broker. A move to the first replica is a preferred election if the old leader stays in
 * sync.
 */
import {
  NO_LEADER,
  type LineForm,
  type PartitionEvidence,
  type PartitionState,
} from '../../evidence';
import { deletionTime } from '../../explain/incarnations';
import { isNextState, without } from '../../explain/partition';
import { proposalFor } from '../../explain/sequence';
import type { Assignments } from './assignments';
import type { Step } from './inferred';
import type { Cause, Outage, Outages } from './outages';
import { isElectedOutsideIsr } from './outside-isr';
import { Transitions, type Transition } from './transitions';

/** What a change does to a partition, as bits, with the most telling last. */
export const EFFECTS = {
  deletedUnderReplicated: 1,
  deletedOffline: 2,
  rejoined: 4,
  lostReplica: 8,
  regainedLeader: 16,
  newLeader: 32,
  belowMinIsr: 64,
  offline: 128,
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
  | 'reassignment'
  /** A topic is deleted, and its partition was last seen offline or under-replicated. */
  | 'deletion';

export interface Change {
  readonly cause: Cause | OwnCause;
  readonly effects: number;
  /** The broker that left, joined or took over, or `NO_LEADER` for a deletion. */
  readonly broker: number;
  /** The ISR lacked a replica before this change. */
  readonly wasShort: boolean;
  readonly leader: number | null;
  readonly time: number | null;
  readonly state: PartitionState;
  readonly stateIndex: number;
  readonly isFromOutput: boolean;
  /** Set if a broker logs that there is no leader, which may have been so since any time after this one. */
  readonly lastLedAt: number | null;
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
  /** A replica was missing before the partition's first log line. */
  beginsShort(): void;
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
  /** Whether the input has a KRaft controller's log of that time, which would mark an unclean election. */
  readonly hasControllerLogAt: (time: number | null) => boolean;
}

export function findChanges(
  partition: PartitionEvidence,
  { steps, assignments }: { steps: readonly Step[]; assignments: Assignments },
  sources: Sources,
  listener: ChangeListener,
): void {
  const finder = new ChangeFinder(partition, assignments, sources, listener);
  const transitions = new Transitions(partition, sources.outages, assignments);
  let last: Transition | undefined;
  for (const step of steps) {
    const transition = transitions.to(step);
    last = transition;
    if (step === steps[0] && transition.wasShort && !step.isFromOutput) listener.beginsShort();
    finder.departures(transition);
    finder.election(transition);
    finder.rejoins(transition);
    const { time, leader, isUnderReplicated } = transition;
    if (time !== null)
      listener.condition({ time, isOffline: leader === NO_LEADER, isUnderReplicated });
  }

  const end = partition.states.at(-1);
  if (end?.isr && end.time !== null && end.leader !== NO_LEADER)
    sources.outages.noteInSync(end.isr, end.time);
  const deletedAt = deletionTime(partition);
  if (deletedAt === null || last === undefined) return;
  finder.deletion(last, deletedAt);
  listener.condition({ time: deletedAt, isOffline: false, isUnderReplicated: false });
}

class ChangeFinder {
  /** The followers that a leader has removed and that are not back, each with its latest outage before that. */
  private readonly lagging = new Map<number, Outage | undefined>();

  constructor(
    private readonly partition: PartitionEvidence,
    private readonly assignments: Assignments,
    private readonly sources: Sources,
    private readonly listener: ChangeListener,
  ) {}

  departures(transition: Transition): void {
    const { state, stateIndex, time, leader, formerLeader } = transition;
    const { outages } = this.sources;
    for (const { broker, outage } of transition.leaving) {
      const wasLeader = broker === formerLeader;
      const cause = outage?.departure;
      const isByLeader = !wasLeader && this.isByLeader(transition);
      const isUnassigned =
        state.replicas?.includes(broker) === false ||
        this.assignments.removedBy(stateIndex).includes(broker);
      if (cause === undefined && isByLeader && !isUnassigned)
        this.lagging.set(broker, outages.latest(broker, time));
      // The unclean election has a change of its own.
      if (cause === undefined && state.unclean === true) continue;
      const ofLeader = leader === NO_LEADER ? EFFECTS.offline : EFFECTS.newLeader;
      this.report(
        transition,
        isUnassigned ? 'reassignment' : (cause ?? (isByLeader ? 'lag' : 'departure')),
        EFFECTS.lostReplica |
          (wasLeader ? ofLeader : 0) |
          (transition.fallsBelowMinIsr ? EFFECTS.belowMinIsr : 0),
        broker,
      );
    }
  }

  election(transition: Transition): void {
    const { state, stateIndex, isInferred, before, leader, formerLeader, leaving } = transition;
    if (leader === null) return;
    if (state.unclean === true) {
      this.report(transition, 'uncleanElection', EFFECTS.newLeader, leader);
      return;
    }
    if (leader === NO_LEADER || leader === before.leader) return;
    if (
      !isInferred &&
      isElectedOutsideIsr(this.partition, stateIndex, transition.wasIsrDown) &&
      !this.sources.hasControllerLogAt(state.time)
    )
      this.report(transition, 'electionOutsideIsr', EFFECTS.newLeader, leader);
    else if (before.leader === NO_LEADER) {
      // A follower that was removed for lagging cannot have caught up without a leader.
      if (this.lagging.delete(leader))
        this.report(transition, 'leaderMove', EFFECTS.regainedLeader, leader);
      else this.reportReturn(transition, leader, EFFECTS.regainedLeader);
    } else if (formerLeader !== null && leaving.every(({ broker }) => broker !== formerLeader))
      this.reportMove(transition, leader);
  }

  rejoins(transition: Transition): void {
    const { stateIndex, before, leader, isr } = transition;
    // Without ELR, a partition that has no leader still lists its last member, which has not come back.
    if (leader === NO_LEADER) return;
    for (const broker of without(isr, before.isr)) {
      // A broker that is elected from outside the ISR has not caught up with anyone.
      const isElectedAlone = broker === leader && leader !== before.leader && isr?.length === 1;
      if (this.assignments.beingAdded(stateIndex - 1).includes(broker))
        this.report(transition, 'reassignment', EFFECTS.rejoined, broker);
      else if (!isElectedAlone) this.reportReturn(transition, broker, EFFECTS.rejoined);
    }
  }

  /** The end of a partition that is in trouble would otherwise read as its recovery. */
  deletion(last: Transition, time: number): void {
    const isOffline = last.leader === NO_LEADER;
    if (!isOffline && !last.isUnderReplicated) return;
    const state = { ...last.state, lines: this.partition.facts.at(-1)?.lines ?? [] };
    const effect = isOffline ? EFFECTS.deletedOffline : EFFECTS.deletedUnderReplicated;
    this.report({ ...last, state, time, isFromOutput: false }, 'deletion', effect, NO_LEADER);
  }

  private isByLeader({ state, previous, before, factsBefore }: Transition): boolean {
    // A leader's update either shrinks or expands. Any other difference, or a change in between, may be the controller's.
    const isNext = previous !== undefined && isNextState(previous, state, this.partition);
    const isOneShrink = isNext && without(state.isr, before.isr).length === 0;
    return (
      (isOneShrink && state.lines.some(({ form }) => form === 'isrUpdated')) ||
      proposalFor(state, factsBefore) !== null ||
      (this.partition.fromMetadataDump && this.sources.hasBrokerRecords)
    );
  }

  /** Leadership has moved, and the old leader is still in the ISR. */
  private reportMove(transition: Transition, leader: number): void {
    const { state, previous } = transition;
    // A leader writes these lines at any time after its election, so they show neither when nor why it moved.
    if (state.lines.slice(0, 1).some(({ form }) => LEADER_AT_WORK.includes(form))) return;
    const epochs = (state.leaderEpoch ?? 0) - (previous?.leaderEpoch ?? Infinity);
    const isFirst = (state.replicas ?? this.partition.replicas)?.[0] === leader;
    const isPreferred = isFirst && state.isr !== null && epochs <= 1;
    const cause = isPreferred ? 'preferredElection' : 'leaderMove';
    this.report(transition, cause, EFFECTS.newLeader, leader);
  }

  private reportReturn(transition: Transition, broker: number, effect: number): void {
    const { time, isFromOutput } = transition;
    const outage = this.sources.outages.latest(broker, time);
    // A follower that went down after its removal comes back from that outage.
    const isAfterLag = this.lagging.has(broker) && this.lagging.get(broker) === outage;
    this.lagging.delete(broker);
    if (outage !== undefined && !isAfterLag) {
      outage.isSeenInSync = true;
      if (!isFromOutput) outage.servedAt = Math.min(outage.servedAt ?? Infinity, time ?? 0);
    }
    this.report(transition, isAfterLag ? 'lag' : (outage?.comeback ?? 'rejoin'), effect, broker);
  }

  private report(
    { wasShort, leader, time, state, previous, stateIndex, isFromOutput }: Transition,
    cause: Change['cause'],
    effects: number,
    broker: number,
  ): void {
    this.listener.change({
      cause,
      effects,
      broker,
      wasShort,
      leader,
      time,
      state,
      stateIndex,
      isFromOutput,
      lastLedAt:
        leader === NO_LEADER && state.lines[0]?.form === 'followerStarts'
          ? (previous?.time ?? null)
          : null,
    });
  }
}
