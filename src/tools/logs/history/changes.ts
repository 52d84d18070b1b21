/** The history of one partition: a change for each of its states, and between them those that outages imply. */
import {
  NO_BROKERS,
  NO_LEADER,
  type Brokers,
  type LineForm,
  type PartitionEvidence,
  type PartitionFact,
  type PartitionState,
} from '../evidence';
import { deletionTime } from '../explain/incarnations';
import {
  isBelowMinIsr,
  isFromOutput,
  isNextState,
  minIsrOf,
  missingFromIsr,
  without,
} from '../explain/partition';
import { Assignments } from './assignments';
import { beforeFirst, firstIsr, timeBeforeFirst } from './before-first';
import { CLOCK_SKEW_MS, exactly, type Bounds } from './bounds';
import { isOffline, type Change, type Condition, type Election, type Movement } from './change';
import { isCopy } from './copies';
import { inferredIn, type Gap } from './inferred';
import { mayBeLoggedLate, narrowed } from './late-lines';
import { isElectedOutsideIsr } from './outside-isr';
import { proposalFor } from './proposals';
import { Reasons } from './reasons';
import type { Sources } from './sources';

const UNKNOWN: Condition = {
  leader: null,
  isr: null,
  isBelowMinIsr: false,
  isUnderReplicated: false,
  mayBeOffline: false,
};
const NONE: readonly never[] = [];

/** A leader writes these lines at any time after its election, so they show neither when nor why it moved. */
const LEADER_AT_WORK: readonly LineForm[] = [
  'shrinkingIsr',
  'expandingIsr',
  'isrUpdated',
  'notEnoughReplicas',
];

const HEARSAY: readonly LineForm[] = ['shrinkingIsr', 'expandingIsr', 'cachedLeaderInfo'];

/** Of one incarnation of a topic. */
export class PartitionHistory {
  readonly changes: Change[] = [];
  readonly assignments: Assignments;
  private condition = UNKNOWN;
  private previous: PartitionState | undefined;
  private readonly reasons: Reasons;
  /** By the index of the next state. */
  private readonly facts: (PartitionFact[] | undefined)[] = [];

  constructor(
    readonly partition: PartitionEvidence,
    private readonly sources: Sources,
  ) {
    const { states, facts } = partition;
    this.assignments = new Assignments(partition, sources.outages);
    this.reasons = new Reasons(sources.outages, this.assignments);
    for (const fact of facts) (this.facts[fact.afterState + 1] ??= []).push(fact);
    for (let index = 0; index <= states.length; index++) {
      const state = states[index];
      if (isCopy(states, index)) continue;
      const isIsrAssumed = state !== undefined && this.assumeBefore(state, index);
      this.infer(state, index, isIsrAssumed);
      if (state !== undefined) this.observe(state, index);
    }
  }

  /** If no line shows it, but the history ends with the whole ISR down, the broker that left last. */
  get awaited(): number | null {
    const last = this.changes.at(-1);
    const isDown =
      last?.source === 'inferred' && (isOffline(last.after) || last.after.mayBeOffline);
    return isDown ? (last.left[0]?.broker ?? null) : null;
  }

  /** Whether the history ends with the return of a broker that no line shows in the ISR again. */
  get mayHaveRecovered(): boolean {
    const last = this.changes.at(-1);
    return (
      last?.source === 'inferred' &&
      last.joined.length > 0 &&
      this.changes.some(({ source, after }) => source === 'log' && after.isUnderReplicated)
    );
  }

  /** Until when some replica that is away at this time keeps the partition under-replicated. */
  shortUntil(time: number): number {
    const { outages } = this.sources;
    return Math.max(
      ...this.assignments.last.map((id) => outages.earliestReturn(outages.absenceAt(id, time))),
    );
  }

  /** Until when the last condition certainly held. */
  get heldUntil(): number {
    return this.stableUntil(this.since, this.partition.states.length - 1);
  }

  /** The earliest time at which the next change can have happened. */
  private get since(): number {
    return Math.max(
      this.previous?.time ?? -Infinity,
      this.changes.at(-1)?.time?.earliest ?? -Infinity,
    );
  }

  /** Returns whether the ISR before `state` had to be assumed. */
  private assumeBefore(state: PartitionState, index: number): boolean {
    const { previous, partition, sources, condition, assignments } = this;
    // An undated output comes first in the history, whenever it was taken.
    const isFirstDated =
      state.time !== null && previous?.time === null && !partition.fromMetadataDump;
    if (previous === undefined || isFirstDated || state.orderUnknown) {
      const { leader, isr } = beforeFirst(state, partition, sources.outages);
      const isUnderReplicated = isr !== null && isr.length < assignments.sizeAt(index);
      this.condition = {
        ...UNKNOWN,
        leader: leader === NO_LEADER ? null : leader,
        isr: leader === NO_LEADER ? null : isr,
        isUnderReplicated,
      };
      this.previous = undefined;
      return true;
    }
    if (condition.isr !== null || state.isr === null) return false;
    const stillOut = without(
      this.reasons.absences.map(({ broker }) => broker),
      state.isr,
    );
    const isr = firstIsr(state, previous, partition, sources.outages);
    this.condition = { ...condition, isr: without(isr, stillOut) };
    return true;
  }

  /** Adds the changes that no state shows, up to `next` or to the end. */
  private infer(next: PartitionState | undefined, index: number, isIsrAssumed: boolean): void {
    const { previous, partition, sources } = this;
    const facts = this.facts[index] ?? NONE;
    const failure = facts.find(isFailedElection);
    const state = previous ?? next;
    if (state === undefined || (failure === undefined && sources.outages.all.length === 0)) return;
    const stateIndex = previous === undefined ? index : index - 1;
    const since =
      previous === undefined ? timeBeforeFirst(state, partition)?.earliest : previous.time;
    const until = next === undefined ? (deletionTime(partition) ?? Infinity) : next.time;
    if (typeof since !== 'number' || until === null || partition.fromMetadataDump) return;
    const hasNoGap =
      previous !== undefined && next !== undefined && isNextState(previous, next, partition);
    // With only a controller's log, the ISR after a reassignment is unknown.
    const isReassigned = facts.some(({ lines }) => lines[0]?.form === 'assignmentChange');
    // A partition that the outputs lack may have been deleted after its last line.
    const mayBeGone =
      until === Infinity && sources.hasOutputs && partition.lastOutput === null && !failure;
    if (hasNoGap || isReassigned || mayBeGone) return;
    const gap = {
      known: this.condition,
      isIsrAssumed,
      absences: this.reasons.absences,
      showsRejoinsUntil:
        next !== undefined
          ? since
          : sources.hasAllChanges
            ? Infinity
            : isFromOutput(state)
              ? since
              : -Infinity,
      since,
      restoredAt: previous?.lines.findLast(({ form }) => form === 'isrUpdated')?.time ?? -Infinity,
      isBeforeFirst: previous === undefined,
      next,
      until,
      lastSeen: lastSeenIn(partition, since),
      replicas: state.replicas ?? partition.replicas,
      minIsr: minIsrOf(state, partition)?.value ?? null,
      hasFailedElection: failure !== undefined,
    };
    const inferred = inferredIn(gap, sources.outages, this.reasons.used);
    const { leader } = this.condition;
    const failedAt = failure?.time ?? null;
    if (failedAt !== null && inferred.length === 0 && leader !== null && leader !== NO_LEADER) {
      const time = { earliest: since, latest: failedAt };
      const after = { ...UNKNOWN, leader: NO_LEADER, isr: NONE, isUnderReplicated: true };
      inferred.push({
        time,
        after,
        left: [this.departure(leader, time, state, stateIndex, false)],
        joined: NONE,
      });
    }
    for (const { time, after, left, joined } of inferred)
      this.add({
        time,
        heldUntil: Math.min(
          left.length > 0 ? time.latest : time.earliest,
          this.stableUntil(this.since, stateIndex),
        ),
        source: 'inferred',
        state,
        stateIndex,
        isDirect: false,
        isFirst: false,
        mayBeLate: false,
        before: this.condition,
        after,
        left,
        joined,
        election: null,
        proposal: null,
      });
  }

  private observe(state: PartitionState, stateIndex: number): void {
    const { previous, condition: before, partition } = this;
    const facts = this.facts[stateIndex] ?? NONE;
    const leader =
      state.leader ?? (before.leader === NO_LEADER && state.isr?.length ? null : before.leader);
    const former = before.leader === NO_LEADER || before.leader === leader ? null : before.leader;
    const isDirect = previous !== undefined && isNextState(previous, state, partition);
    const proposal = facts.length === 0 ? null : proposalFor(state, facts);
    const source = isFromOutput(state) ? 'output' : 'log';
    const isLate = source === 'output' || mayBeLoggedLate(state, before);
    const loggedAt = proposal?.answer === 'unanswered' ? (proposal.time ?? state.time) : state.time;
    const { since } = this;
    const wide =
      loggedAt === null
        ? null
        : {
            earliest: previous === undefined && !isLate ? loggedAt : Math.min(since, loggedAt),
            latest: loggedAt,
          };
    const isPrompt = !isLate && (isDirect || proposal !== null);
    const searched = isPrompt && loggedAt !== null ? exactly(loggedAt) : wide;

    // A leader's update either shrinks or expands. Any other difference, or a change in between, may be the controller's.
    const isByLeader =
      proposal !== null ||
      (isDirect &&
        without(state.isr, before.isr).length === 0 &&
        state.lines.some(({ form }) => form === 'isrUpdated')) ||
      (partition.fromMetadataDump && this.sources.hasBrokerRecords);
    // Only the new leader logs the ISR, and an old leader that has an outage is in none.
    const ofFormer =
      former === null ? null : this.departure(former, searched, state, stateIndex, false);
    const isFormerOut =
      leader === NO_LEADER ||
      (state.isr === null
        ? ofFormer?.reason === 'outage'
        : !state.isr.includes(former ?? NO_LEADER));
    const stableUntil = this.stableUntil(since, stateIndex);
    const isIsrCurrent =
      isDirect || !before.isUnderReplicated || stableUntil >= (loggedAt ?? Infinity);
    const gone = ofFormer !== null && isFormerOut ? [ofFormer.broker] : NONE;
    const isr =
      leader === NO_LEADER
        ? NONE
        : (state.isr ?? (before.isr?.length && isIsrCurrent ? without(before.isr, gone) : null));
    const left: Movement[] = [];
    for (const broker of without(before.isr, isr)) {
      const isKept =
        leader === NO_LEADER && former !== null && state.isr?.includes(broker) === true;
      if (broker !== former && !isKept)
        left.push(this.departure(broker, searched, state, stateIndex, isByLeader));
    }
    if (ofFormer !== null && isFormerOut) left.push(ofFormer);
    const election = this.electionOf(state, stateIndex, leader, former !== null && !isFormerOut);
    // A broker that is elected from outside the ISR has not caught up with anyone.
    const isElectedAlone = isr?.length === 1 && leader !== before.leader && election !== 'recovery';
    const added = without(isr, before.isr);
    const joined: Movement[] = [];
    for (const broker of isElectedAlone ? NO_BROKERS : added)
      joined.push(this.reasons.ofReturn(broker, state, stateIndex));

    const filled = leader === state.leader && isr === state.isr ? state : { ...state, leader, isr };
    const after = {
      leader,
      isr,
      isBelowMinIsr: isr !== null && isBelowMinIsr(filled, partition) === true,
      isUnderReplicated:
        leader === NO_LEADER || (isr !== null && this.lacksReplica(filled, isr, stateIndex)),
      mayBeOffline: false,
    };
    const gained = added.length;
    const isSeveral = left.length + gained > 1 || (isr === null && before.isr !== null);
    const followsOutput = previous !== undefined && isFromOutput(previous);
    // A proposal's old ISR, and what a ZooKeeper controller passes on, show a rejoin only some time after it.
    const isHearsay =
      gained > 0 && proposal === null && state.lines.every(({ form }) => HEARSAY.includes(form));
    const hasGap =
      isLate ||
      isHearsay ||
      facts.some(({ kind }) => kind === 'gap') ||
      (!isDirect && proposal === null && (isSeveral || followsOutput));
    // A broker that is back without a line about its return has come back at any time.
    const unseenFrom = stableUntil === Infinity && gained > 0 ? since : stableUntil;
    const heldUntil = Math.min(hasGap ? unseenFrom : Infinity, loggedAt ?? Infinity);
    const time =
      wide && (hasGap ? narrowed(wide, left, joined, heldUntil, isLate) : exactly(wide.latest));
    this.previous = state;
    this.add({
      time,
      heldUntil,
      source,
      state,
      stateIndex,
      isDirect,
      before,
      after,
      left,
      joined,
      election,
      proposal,
      isFirst: previous === undefined,
      // A broker that catches up logs several states in a row, which others can then repeat.
      mayBeLate:
        isLate ||
        (this.changes.at(-1)?.mayBeLate === true &&
          !followsOutput &&
          mayBeLoggedLate({ ...state, lines: state.lines.slice(0, 1) }, before)),
    });
  }

  private add(change: Change): void {
    this.reasons.note(change);
    this.changes.push(change);
    this.condition = change.after;
  }

  /** No replica can rejoin the ISR while it is away. `since` is the time of the last change. */
  private stableUntil(since: number, stateIndex: number): number {
    const { outages } = this.sources;
    const { isr } = this.condition;
    if (outages.all.length === 0 || isr === null) return since;
    const outside = without(
      [...this.assignments.last, ...this.assignments.beingAdded(stateIndex)],
      isr,
    );
    const returns = outside.map((broker) =>
      outages.earliestReturn(outages.latest(broker, since + CLOCK_SKEW_MS)),
    );
    return Math.max(since, Math.min(...returns));
  }

  private departure(
    broker: number,
    time: Bounds | null,
    state: PartitionState,
    stateIndex: number,
    isByLeader: boolean,
  ): Movement {
    const lastSeenAt = this.previous?.time ?? null;
    return this.reasons.ofRemoval(broker, { time, state, stateIndex, isByLeader, lastSeenAt });
  }

  private electionOf(
    state: PartitionState,
    stateIndex: number,
    leader: number | null,
    isFormerInSync: boolean,
  ): Election | null {
    const { condition: before, previous, partition } = this;
    if (leader === null) return null;
    if (state.unclean === true) return 'unclean';
    if (leader === NO_LEADER || leader === before.leader) return null;
    const wasDown = isOffline(before) || before.mayBeOffline;
    const wasIsrDown = isOffline(before) && this.changes.at(-1)?.source === 'inferred';
    if (
      isElectedOutsideIsr(partition, stateIndex, wasIsrDown) &&
      !this.sources.hasControllerLogAt(state.time)
    )
      return 'outsideIsr';
    if (wasDown) return 'recovery';
    const [line] = state.lines;
    if (!isFormerInSync || (line !== undefined && LEADER_AT_WORK.includes(line.form))) return null;
    const epochs = (state.leaderEpoch ?? 0) - (previous?.leaderEpoch ?? Infinity);
    const isFirst = (state.replicas ?? partition.replicas)?.[0] === leader;
    return isFirst && state.isr !== null && epochs <= 1 ? 'preferred' : 'move';
  }

  private lacksReplica(state: PartitionState, isr: Brokers, stateIndex: number): boolean {
    const adding = this.assignments.beingAdded(stateIndex);
    return state.replicas === null
      ? without(isr, adding).length < this.assignments.sizeAt(stateIndex)
      : without(missingFromIsr(state), adding).length > 0;
  }
}

function lastSeenIn(
  { lastOutput, lateOutages }: PartitionEvidence,
  since: number,
): Gap['lastSeen'] {
  if (typeof lastOutput?.takenAt !== 'number' || lastOutput.leader === NO_LEADER) return null;
  if (lastOutput.takenAt < since) return null;
  return { time: lastOutput.takenAt, isr: without(lastOutput.isr, lateOutages) };
}

/** A ZooKeeper controller found no running member of the ISR. */
function isFailedElection(fact: PartitionFact): boolean {
  return fact.kind === 'failedElection' && fact.strategy?.startsWith('OfflinePartition') === true;
}
