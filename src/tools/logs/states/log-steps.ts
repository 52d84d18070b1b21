// The rules that turn log lines and command output into states.
//
// A proposal ("Shrinking" or "Expanding ISR from A to B") depends on the same broker's next ISR line:
// - If "Cached zkVersion" follows, it gives ISR A, and only as a partition's first state.
// - The old form, with no full stop after B, gives ISR A and then an update to B.
// - If "ISR updated" to B follows, it gives ISR A.
// - Otherwise the broker only believed that it led with ISR A, as with NotEnoughReplicasException.
// - If its next "ISR updated" takes a removed follower back, the history also infers B, unless the partition epochs show
//   further changes in between. `--json` lists only printed states.
//
// Each observation then goes through four steps:
// - It is dropped if its leader epoch or partition epoch is lower than an earlier one. A belief is dropped if another
//   broker, or none, is known to lead.
// - An ISR update by the current leader inherits the leader epoch. No other value is inherited.
// - It is merged into the latest state if the two share a known leader, epoch or ISR, and differ in none. Without an
//   ISR, it has to share the epoch.
// - Otherwise it begins a new state.
//
// This assumes that no line is missing between two that merge, and that all clocks without a zone are in the same one.
import type { LineForm } from '../evidence';
import type { Observation } from '../store/observation';
import type { Rows } from '../store/rows';
import { sortRows, type StateSummary, type Step } from './step';

/** The leader that ZooKeeper's controller announces for a topic that is being deleted. */
export const DELETED = -2;

/** A deposed leader's shrinks fail without a line, and after this long it may have been elected again. */
const SAME_LEADERSHIP_MS = 5 * 60_000;

const STATELESS = new Set<LineForm>([
  'assignmentChange',
  'cachedZkVersion',
  'failedToAlter',
  'failedElection',
  'truncation',
]);

/** An update is a change that the leader made. A belief is what a broker held that may no longer have been the leader. */
type Role = 'plain' | 'update' | 'belief';

export function* logSteps(
  store: Rows,
  inReadingOrder: Int32Array,
  placeOf = (row: number) => store.time(row),
  infersShrinks = false,
): Generator<Step> {
  const rows = sortRows(inReadingOrder, placeOf);
  const answers = answersOf(store, rows);
  const states = new States();
  let answer: Observation | null = null;
  for (let index = 0; index < rows.length; index++) {
    const row = rows[index] ?? 0;
    const seen: Observation = answer?.row === row ? answer : store.get(row);
    if (seen.proposedIsr === null) {
      yield states.step(seen, roleOf(seen), null);
      continue;
    }
    const answerRow = answers[index] ?? -1;
    answer = answerRow < 0 ? null : store.get(answerRow);
    if (answer?.form === 'cachedZkVersion') {
      yield states.step(seen, states.last === null ? 'belief' : null, answer);
    } else if (seen.details.synchronous) {
      yield states.step(seen, 'plain', answer);
      yield states.step({ ...seen, isr: seen.proposedIsr, proposedIsr: null }, 'update', null);
    } else {
      const step = states.step(seen, commits(answer, seen) ? 'plain' : 'belief', answer);
      yield step;
      const isUndone = infersShrinks && step.verdict !== 'deposedLeader' && undoes(answer, seen);
      if (isUndone && !states.hasUnseenChangesBefore(answer?.partitionEpoch ?? null))
        yield states.inferShrink(seen);
    }
  }
}

export function commits(answer: Observation | null, proposal: Observation): boolean {
  return answer?.form === 'isrUpdated' && answer.isr === proposal.proposedIsr;
}

/** Kafka does not always log "ISR updated" for a shrink. The leader can take back only a follower that has left. */
function undoes(answer: Observation | null, { isr, proposedIsr, time }: Observation): boolean {
  if (answer?.form !== 'isrUpdated' || answer.isr === null || proposedIsr === null) return false;
  if (answer.isr.length <= proposedIsr.length) return false;
  const [back, ...others] = answer.isr.filter((broker) => !proposedIsr.includes(broker));
  return (
    isr?.includes(back ?? NaN) === true &&
    others.length === 0 &&
    (answer.time ?? 0) - (time ?? 0) <= SAME_LEADERSHIP_MS
  );
}

function roleOf({ form, leader, isr }: Observation): Role | null {
  if (form === 'isrUpdated') return 'update';
  if (form === 'notEnoughReplicas') return isr === null ? null : 'belief';
  return STATELESS.has(form) || leader === DELETED ? null : 'plain';
}

function isIsrLine(form: LineForm): boolean {
  return (
    form === 'isrUpdated' ||
    form === 'shrinkingIsr' ||
    form === 'expandingIsr' ||
    form === 'cachedZkVersion'
  );
}

/** For each ISR line, the row of the same broker's next one, or -1. */
function answersOf(store: Rows, rows: Int32Array): Int32Array {
  const answers = new Int32Array(rows.length);
  // Most lines follow one of the same broker, so the others' rows are looked up only when the broker changes.
  let nextOfOthers: Map<number | null, number> | undefined;
  let broker: number | null = null;
  let next = -1;
  for (let index = rows.length - 1; index >= 0; index--) {
    const row = rows[index] ?? 0;
    if (!isIsrLine(store.form(row))) continue;
    const writer = store.writer(row);
    if (writer !== broker) {
      if (next >= 0) (nextOfOthers ??= new Map()).set(broker, next);
      broker = writer;
      next = nextOfOthers?.get(writer) ?? -1;
    }
    answers[index] = next;
    next = row;
  }
  return answers;
}

class States {
  last: StateSummary | null = null;
  private highestLeaderEpoch = -Infinity;
  private highestPartitionEpoch = -Infinity;

  step(seen: Observation, role: Role | null, answer: Observation | null): Step {
    const verdict = role === null ? 'none' : this.apply(seen, role);
    return { seen, verdict, state: this.last, isBelief: role === 'belief', answer };
  }

  /** Whether more than a shrink and its undoing lead to this partition epoch, such as another broker's time as the leader. */
  hasUnseenChangesBefore(partitionEpoch: number | null): boolean {
    const { highestPartitionEpoch: known } = this;
    return partitionEpoch !== null && known > -Infinity && partitionEpoch > known + 2;
  }

  /** A shrink raises the partition epoch, so a line that still has the earlier epoch is from before the shrink. */
  inferShrink(proposal: Observation): Step {
    const step = this.step(
      { ...proposal, isr: proposal.proposedIsr, proposedIsr: null },
      'update',
      null,
    );
    if (step.verdict === 'appended') this.highestPartitionEpoch += 1;
    return step;
  }

  private apply(seen: Observation, role: Role): Step['verdict'] {
    const { last } = this;
    const { leader, partitionEpoch, isr } = seen;
    let { leaderEpoch } = seen;
    if (leaderEpoch !== null && leaderEpoch < this.highestLeaderEpoch) return 'olderLeaderEpoch';
    if (partitionEpoch !== null && partitionEpoch < this.highestPartitionEpoch) {
      return 'olderPartitionEpoch';
    }
    if (role === 'belief' && differ(leader, last?.leader ?? null)) return 'deposedLeader';
    this.highestLeaderEpoch = leaderEpoch ?? this.highestLeaderEpoch;
    this.highestPartitionEpoch = partitionEpoch ?? this.highestPartitionEpoch;

    if (role === 'update' && last?.leader === leader) leaderEpoch = last.leaderEpoch;
    const state = { leader, leaderEpoch, isr };
    if (last === null || !merges(state, last)) {
      this.last = state;
      return 'appended';
    }
    last.leader ??= leader;
    last.leaderEpoch ??= leaderEpoch;
    last.isr ??= isr;
    return 'merged';
  }
}

/** Whether a state is the same as the one before, as far as both are known. */
export function merges(state: StateSummary, last: StateSummary): boolean {
  const { leader, leaderEpoch, isr } = state;
  if (differ(leader, last.leader) || differ(leaderEpoch, last.leaderEpoch)) return false;
  if (differ(isr, last.isr)) return false;
  if (leaderEpoch !== null && last.leaderEpoch !== null) return true;
  return isr !== null && (last.isr !== null || (leader !== null && last.leader !== null));
}

export function differ<Value>(one: Value | null, other: Value | null): boolean {
  return one !== null && other !== null && one !== other;
}
