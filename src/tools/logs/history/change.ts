import { NO_LEADER, type Brokers, type PartitionState } from '../evidence';
import { CLOCK_SKEW_MS, lengthBetween, type Bounds } from './bounds';
import type { Outage } from './outages';
import type { Proposal } from './proposals';

/** What is known of a partition between two changes. Null is unknown, and a flag is set only if it is proven. */
export interface Condition {
  readonly leader: number | null;
  /** Empty without a leader, although Kafka may still list the last member. */
  readonly isr: Brokers | null;
  readonly isBelowMinIsr: boolean;
  readonly isUnderReplicated: boolean;
  /** Its last known ISR is down, but another replica may have rejoined or been elected unseen. */
  readonly mayBeOffline: boolean;
}

/** Why a broker left an ISR, or from what it came back. */
export type Movement = { readonly broker: number } & (
  | { readonly reason: 'outage'; readonly outage: Outage }
  | { readonly reason: 'lag' | 'reassignment' | 'unknown'; readonly outage?: undefined }
);

export type Election =
  | 'unclean'
  /** From outside the ISR and the ELR, and no line marks it as clean or unclean. */
  | 'outsideIsr'
  /** The partition had no leader, or may have had none. */
  | 'recovery'
  /** The old leader stays in sync, and the new one is the first replica. */
  | 'preferred'
  | 'move';

/** One entry in the history of a partition. The timeline words it, and the story groups it with others. */
export interface Change {
  /** Null without a time. */
  readonly time: Bounds | null;
  /** The condition before it certainly held until then. Lines may be missing after that. */
  readonly heldUntil: number;
  /** `inferred`: no line of the partition shows it, but it follows from an outage. */
  readonly source: 'log' | 'output' | 'inferred';
  /** The state that shows it. For an inferred change, the one before, or else the first. */
  readonly state: PartitionState;
  readonly stateIndex: number;
  /** The epochs prove that no state is missing before this one. */
  readonly isDirect: boolean;
  /** No line is known to come before it. */
  readonly isFirst: boolean;
  /** Its line can have been written long after it. */
  readonly mayBeLate: boolean;
  readonly before: Condition;
  readonly after: Condition;
  readonly left: readonly Movement[];
  readonly joined: readonly Movement[];
  /** Null if the leader stays, or is replaced because it left. */
  readonly election: Election | null;
  /** The leader's proposal of this ISR. */
  readonly proposal: Proposal | null;
}

export function isOffline({ leader }: Condition): boolean {
  return leader === NO_LEADER;
}

/** A time during which a condition held. */
export interface Period {
  readonly start: Change;
  /** Null if it goes on. */
  readonly end: Change | null;
  /** Until when it certainly held without a break. */
  readonly heldUntil: number;
}

export function periodsOf(
  changes: readonly Change[],
  holds: (condition: Condition) => boolean,
): Period[] {
  const periods: Period[] = [];
  let start: Change | null = null;
  let heldUntil = Infinity;
  for (const change of changes) {
    // An undated output comes first in a history, whenever it was taken.
    if (!holds(change.before)) start = null;
    const isUnbroken = change.heldUntil >= (change.time?.latest ?? 0) - CLOCK_SKEW_MS;
    if (start === null) heldUntil = Infinity;
    else if (!isUnbroken || !holds(change.after)) heldUntil = Math.min(heldUntil, change.heldUntil);
    if (holds(change.after)) start ??= change;
    else if (start !== null) {
      periods.push({ start, end: change, heldUntil });
      start = null;
    }
  }
  return start === null ? periods : [...periods, { start, end: null, heldUntil }];
}

export function lengthOf({ start, end, heldUntil }: Period): Bounds {
  if (!start.time || !end?.time) return { earliest: 0, latest: Infinity };
  // An output that is pasted below a log line is no older than that line, but may be much newer.
  const isEndDated =
    end.source === 'inferred' || !end.state.timeInherited || start.state.timeInherited;
  const length = lengthBetween(start.time, {
    earliest: Math.min(heldUntil, end.time.latest),
    latest: end.time.latest,
  });
  // A partition's first line does not say since when its state had held, and an inferred ISR may have been smaller.
  const isBeginning =
    start.source === 'inferred'
      ? isOffline(start.after)
      : start.left.length > 0 || start.election !== null;
  // A lower minimum can have ended the period before the ISR grew, and a rejection proves only its own moment.
  const mayBeShorter =
    start.after.isBelowMinIsr &&
    (start.state.predatesMinIsr === true || start.state.lines[0]?.form === 'notEnoughReplicas');
  return {
    earliest: mayBeShorter ? 0 : length.earliest,
    latest: isBeginning && isEndDated ? length.latest : Infinity,
  };
}
