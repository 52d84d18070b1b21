// A metadata dump is the only source of states for the partitions in it, and its records apply in the order of the
// text. Other lines add only offsets and facts, so states from outside the dump's period do not appear. Without a
// TOPIC_RECORD or a describe header, a topic is named by its id.

import type { Observation } from '../store/observation';
import type { Rows } from '../store/rows';
import { sortRows, type StateSummary, type Step } from './step';

/** Replays a partition's records from the metadata log. Each step's observation is the whole state after its record. */
export function* dumpSteps(store: Rows, rows: Int32Array): Generator<Step> {
  const isRepeat = repeatsAmong(store, rows);
  let current: Observation | null = null;
  let state = null as StateSummary | null;
  for (const row of rows) {
    if (isRepeat?.[row] === 1) continue;
    const record = store.get(row);
    current =
      current === null || record.form === 'partitionRecord' ? record : changed(current, record);
    const { leader, leaderEpoch, isr } = current;
    let verdict: Step['verdict'] = 'appended';
    if (leader === null && leaderEpoch === null && isr === null) verdict = 'none';
    else if (state?.leader === leader && state.leaderEpoch === leaderEpoch && state.isr === isr) {
      verdict = 'merged';
    } else state = { leader, leaderEpoch, isr };
    yield { seen: current, verdict, state, isBelief: false, answer: null };
  }
}

/** A change prints no epochs. Any `leader` in it raises the leader epoch, even -1 or the same broker. */
function changed(before: Observation, change: Observation): Observation {
  const { leaderEpoch, partitionEpoch } = before;
  return {
    ...change,
    leader: change.leader ?? before.leader,
    leaderEpoch: leaderEpoch === null || change.leader === null ? leaderEpoch : leaderEpoch + 1,
    partitionEpoch: partitionEpoch === null ? null : partitionEpoch + 1,
    isr: change.isr ?? before.isr,
    replicas: change.replicas ?? before.replicas,
  };
}

/** Marks, by row, the records that repeat an earlier one's offset and values. Null if there are none. */
function repeatsAmong(store: Rows, rows: Int32Array): Record<number, 1> | null {
  let repeats: Record<number, 1> | null = null;
  let distinct: Observation[] = [];
  let previous = -1;
  for (const row of sortRows(rows, (each) => store.offset(each))) {
    const offset = store.offset(row);
    if (offset < 0) continue;
    if (previous < 0 || store.offset(previous) !== offset) distinct = [];
    else {
      const record = store.get(row);
      if (distinct.length === 0) distinct.push(store.get(previous));
      if (distinct.some((other) => isSame(other, record))) (repeats ??= {})[row] = 1;
      else if (distinct.length < 100) distinct.push(record);
    }
    previous = row;
  }
  return repeats;
}

const PAYLOAD = [
  'form',
  'leader',
  'leaderEpoch',
  'partitionEpoch',
  'isr',
  'replicas',
  'details',
] as const;

function isSame(one: Observation, other: Observation): boolean {
  return PAYLOAD.every((key) => one[key] === other[key]);
}
