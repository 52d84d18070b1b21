import { CLOCK_SKEW_MS } from '../history/bounds';
import {
  NO_BROKERS,
  NO_LEADER,
  isToolRow,
  type Brokers,
  type PartitionFactDetails,
} from '../evidence';
import { LIMITS } from '../limits';
import type { Observation } from '../store/observation';
import { Consistency } from './consistency';
import { cite, trim, type Draft, type LineRef, type StateDraft } from './draft';
import { factOf, observedOf, repeats } from './facts';
import { CHANGING_LISTS, listsAddedBy, NO_LISTS, type Lists } from './lists';
import { differ } from './log-steps';
import { replicasOf, type StateSummary, type Step } from './step';

/** How far back a fact is compared with others that it may repeat. */
const RECENT_FACTS = 6;

/** Builds a partition's states and facts, with their lines, from its steps. */
export class History {
  replicas: Brokers | null = null;
  private readonly draft: Draft = { states: [], facts: [], omittedStates: 0, omittedFacts: 0 };
  private consistency = new Consistency();
  /** The latest values within the current state. */
  private lists = NO_LISTS;
  private time: number | null = null;
  private newStates = 0;
  private lastRow = -1;
  /** The last list of replicas is from a line without a time. */
  private hasUndatedReplicas = false;
  /** The next step is that of a new topic. */
  private isDeleted = false;

  /** In a dump, a list that a record does not mention is unchanged. Elsewhere it is unknown. */
  constructor(
    private readonly isDump: boolean,
    private readonly areUnordered: (earlierRow: number, laterRow: number) => boolean = () => false,
    private readonly isUndated: (row: number) => boolean = () => false,
  ) {}

  add(step: Step): void {
    const { seen, verdict, state } = step;
    this.time = seen.time;
    this.followReplicas(step);
    if (verdict === 'appended' || verdict === 'merged') {
      if (state !== null) this.keep(step, state);
    } else if (verdict !== 'none') {
      this.note({ kind: 'stale', reason: verdict, observed: observedOf(seen) }, [seen.row]);
    }
    const fact = factOf(step);
    if (fact !== null) this.noteFact(fact, step);
    const { states, facts } = this.draft;
    if (Math.max(states.length, facts.length) > 2 * LIMITS.statesPerPartition) trim(this.draft);
  }

  /** Counts a step that comes before everything that is kept. */
  omit(step: Step): void {
    this.followReplicas(step);
    if (step.verdict === 'appended') this.draft.omittedStates++;
  }

  /** Whether it has more states than it keeps, so that nothing before them matters. */
  get overflows(): boolean {
    return this.newStates > LIMITS.statesPerPartition;
  }

  clearElr(line: LineRef, time: number | null): void {
    this.time = time;
    const cleared = (list: Brokers | null) => (list !== null && list.length > 0 ? [] : null);
    const [elr, lastKnownElr] = [cleared(this.lists.elr), cleared(this.lists.lastKnownElr)];
    if (elr === null && lastKnownElr === null) return;
    const { lists } = this;
    this.lists = {
      ...lists,
      elr: elr ?? lists.elr,
      lastKnownElr: lastKnownElr ?? lists.lastKnownElr,
    };
    this.note({ kind: 'detailsChanged', ...NO_LISTS, elr, lastKnownElr }, [line]);
  }

  deleteTopic(line: LineRef | null, time: number | null): void {
    this.time = time;
    this.consistency = new Consistency();
    this.isDeleted = true;
    this.note({ kind: 'topicDeleted' }, line === null ? [] : [line]);
  }

  finish(): Draft {
    trim(this.draft);
    return this.draft;
  }

  private followReplicas(step: Step): void {
    this.replicas = replicasOf(step) ?? (this.isDeleted ? null : this.replicas);
    this.isDeleted = false;
  }

  private keep({ seen, verdict, isBelief }: Step, summary: StateSummary): void {
    const { states } = this.draft;
    const previous = states.at(-1);
    this.consistency.findGap(seen, this.note);
    const isAppended = verdict === 'appended' || (!this.isDump && showsLaterIsr(seen, previous));
    const state = isAppended || previous === undefined ? emptyState(seen) : previous;
    const isNew = state !== previous;
    const isLate = !isNew && !this.isDump && isLaterThan(state, seen);
    if (isNew) {
      state.orderUnknown = !this.isDump && seen.time !== null && hasNoPlace(previous);
      state.orderUnknown ||= previous !== undefined && this.areUnordered(this.lastRow, seen.row);
      if (seen.time !== null && this.isUndated(seen.row)) state.isSeenLater = true;
      states.push(state);
    }
    if (isAppended) this.newStates++;
    // The state began with a step that was omitted, and has been counted.
    else if (isNew) this.draft.omittedStates--;
    state.leader = summary.leader;
    state.leaderEpoch = summary.leaderEpoch;
    state.isr = summary.isr;
    // A line without an ISR can be from a later partition epoch of the same leader epoch.
    if (this.isDump || seen.isr !== null || state.isr === null)
      state.partitionEpoch ??= seen.partitionEpoch;
    state.time ??= seen.time;
    state.believed &&= isBelief;
    state.observers ??= seen.details.observers ?? null;
    // The mark RECOVERING outlasts its election, so a controller's line that shows a clean one takes precedence.
    const mayBeElection =
      state.leader !== NO_LEADER && (state.leaderEpoch ?? NaN) !== states.at(-2)?.leaderEpoch;
    if ((isNew || !this.isDump) && mayBeElection && state.unclean !== false)
      state.unclean = seen.details.unclean ?? state.unclean;
    state.previousLeader ??= seen.details.previousLeader ?? null;
    state.underMinIsr ??= seen.details.underMinIsr ?? null;
    addOffsets(state, seen);
    cite(state, seen.row);
    this.updateLists(state, seen, isNew, isLate);
    this.lastRow = seen.row;
    const isNewLeader = isNew && differ(state.leader, previous?.leader ?? null);
    this.consistency.check(seen, isNew, isNewLeader, this.note);
  }

  private updateLists(state: StateDraft, seen: Observation, isNew: boolean, isLate: boolean): void {
    if (isNew && !this.isDump) this.lists = NO_LISTS;
    if (seen.replicas === null && !this.isDump && !('elr' in seen.details)) {
      if (!('addingReplicas' in seen.details)) return;
    }
    const lists = { ...this.lists };
    this.lists = lists;
    if (seen.replicas?.length && !this.isDump) {
      // An undated output can be from after a reassignment, so a dated list replaces its own without being a change.
      if (this.hasUndatedReplicas && seen.time !== null) state.replicas = lists.replicas = null;
      this.hasUndatedReplicas = seen.time === null;
    }
    const added = isLate ? listsAddedBy(seen.details, state) : [];
    let changes: Lists | null = null;
    for (const name of CHANGING_LISTS) {
      const printed = name === 'replicas' ? seen.replicas : seen.details[name];
      const list = name === 'replicas' && printed?.length === 0 ? null : (printed ?? null);
      const known = lists[name] ?? (added.includes(name) ? NO_BROKERS : null);
      if (!isNew && list !== null && known !== null && !isSameList(list, known)) {
        (changes ??= { ...NO_LISTS })[name] = list;
      }
      if (known === null || this.isDump) state[name] ??= list ?? known;
      lists[name] = list ?? lists[name];
    }
    if (changes !== null && !this.areUnordered(this.lastRow, seen.row))
      this.note({ kind: 'detailsChanged', ...changes }, [seen.row]);
  }

  private noteFact(fact: PartitionFactDetails, { seen, answer }: Step): void {
    if (seen.form === 'failedToAlter') this.rejectOpenProposal(seen);
    const isAnswered =
      fact.kind === 'proposal' && (fact.answer === 'committed' || fact.answer === 'rejected');
    this.note(fact, isAnswered && answer !== null ? [seen.row, answer.row] : [seen.row]);
  }

  private rejectOpenProposal({ writer, isr, row }: Observation): void {
    for (const fact of this.draft.facts.slice(-RECENT_FACTS).reverse()) {
      const { details } = fact;
      if (details.kind !== 'proposal' || details.broker !== writer) continue;
      if (details.answer !== 'unanswered' || details.to !== isr) return;
      fact.details = { ...details, answer: 'rejected' };
      cite(fact, row);
      return;
    }
  }

  private readonly note = (details: PartitionFactDetails, lines: readonly LineRef[]): void => {
    const { facts, states, omittedStates } = this.draft;
    const afterState = omittedStates + states.length - 1;
    for (let back = 1; back <= RECENT_FACTS && details.kind !== 'proposal'; back++) {
      const earlier = facts.at(-back);
      if (earlier?.afterState !== afterState) break;
      if (!repeats(details, earlier.details)) continue;
      earlier.details = details;
      for (const line of lines) cite(earlier, line);
      return;
    }
    facts.push({
      details,
      afterState,
      time: this.time,
      lines: [...lines],
      lineCount: lines.length,
    });
  };
}

function emptyState({ time, timeInherited }: Observation): StateDraft {
  return {
    leader: null,
    leaderEpoch: null,
    isr: null,
    partitionEpoch: null,
    replicas: null,
    elr: null,
    lastKnownElr: null,
    addingReplicas: null,
    removingReplicas: null,
    offlineReplicas: null,
    observers: null,
    highWatermark: null,
    offsets: NO_OFFSETS,
    unclean: null,
    previousLeader: null,
    underMinIsr: null,
    believed: true,
    timeInherited: timeInherited && time !== null,
    orderUnknown: false,
    time,
    lines: [],
    lineCount: 0,
  };
}

/** Whether a line gives the first ISR of a state, but is too late to prove that the state began with it. */
function showsLaterIsr(seen: Observation, state: StateDraft | undefined): boolean {
  return state?.isr === null && seen.isr !== null && isLaterThan(state, seen);
}

/** Whether a line is from after the beginning of the state, although it shows the same leader and ISR. */
function isLaterThan(state: StateDraft, seen: Observation): boolean {
  if (state.partitionEpoch !== null && seen.partitionEpoch !== null)
    return seen.partitionEpoch > state.partitionEpoch;
  // With KRaft, an ISR changes within a leader epoch, and only some lines have the partition epoch.
  const marginMs = isToolRow(seen.form)
    ? 0
    : state.partitionEpoch === null
      ? Infinity
      : CLOCK_SKEW_MS;
  return (seen.time ?? -Infinity) > (state.time ?? Infinity) + marginMs;
}

function hasNoPlace(state: StateDraft | undefined): boolean {
  return state?.time === null && state.leaderEpoch === null && state.partitionEpoch === null;
}

const NO_OFFSETS: StateDraft['offsets'] = [];

function addOffsets(state: StateDraft, seen: Observation): void {
  const { form, writer: broker, offset: endOffset, highWatermark } = seen;
  if (form === 'leaderStarts' || form === 'skippedBecomeLeader')
    state.highWatermark ??= highWatermark;
  if (form !== 'leaderStarts' && form !== 'followerStarts') return;
  if (broker === null || endOffset === null || state.offsets.length >= 100) return;
  if (state.offsets.some((known) => known.broker === broker)) return;
  state.offsets = [...state.offsets, { broker, endOffset, highWatermark }];
}

function isSameList(one: Brokers, other: Brokers): boolean {
  return one === other || (one.length === 0 && other.length === 0);
}
