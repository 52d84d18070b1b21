/** Lines that can be much later than the change that they show. */
import { NO_LEADER, type LineForm, type PartitionState } from '../evidence';
import { isSnapshotLine } from '../explain/partition';
import type { Bounds } from './bounds';
import { isOffline, type Condition, type Movement } from './change';

/** A broker writes these when the controller's update reaches it. */
const RELAYED: readonly LineForm[] = [
  'followerStarts',
  'skippedBecomeFollower',
  'cachedLeaderInfo',
];

/** A broker outside the ISR may have been down or disconnected, and logs what it missed only when it is back. */
export function mayBeLoggedLate(
  { leader, isr, lines, timeInherited }: PartitionState,
  before: Condition,
): boolean {
  const form = lines[0]?.form;
  if (timeInherited || form === undefined) return timeInherited;
  // A KRaft controller logs that there was no leader only with the election that ends that state.
  if (!RELAYED.includes(form)) return leader === NO_LEADER && form === 'uncleanChange';
  return (
    leader === NO_LEADER ||
    isOffline(before) ||
    lines.every(
      (line) =>
        isSnapshotLine(line) ||
        (RELAYED.includes(line.form) &&
          line.writer !== null &&
          isr?.includes(line.writer) === false),
    )
  );
}

/** A change that may be logged late happened when the outages that explain it removed their brokers, if nothing else can have changed before. */
export function narrowed(
  time: Bounds,
  left: readonly Movement[],
  joined: readonly Movement[],
  heldUntil: number,
  isLate: boolean,
): Bounds {
  const clamped = (value: number): number => Math.min(Math.max(value, time.earliest), time.latest);
  if (left.length === 0) return { earliest: clamped(heldUntil), latest: time.latest };
  const removals = left.flatMap(({ reason, outage }) =>
    reason === 'outage' ? (outage.removal?.time ?? []) : [],
  );
  if (removals.length < left.length) return time;
  const removedAt = Math.max(...removals.map(({ latest }) => latest));
  const latest =
    isLate && joined.length === 0 && heldUntil > Math.max(removedAt, time.earliest)
      ? removedAt
      : time.latest;
  return {
    earliest: clamped(Math.max(...removals.map(({ earliest }) => earliest))),
    latest: clamped(latest),
  };
}
