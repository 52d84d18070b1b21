/** Which departure from an ISR blocked writes. The broker whose log was read need not be that one. */
import { NO_LEADER, type Brokers, type PartitionState } from '../evidence';
import { CLOCK_SKEW_MS } from './bounds';
import { isOffline, type Change, type Movement } from './change';

const NONE: readonly never[] = [];

/** The candidates for the last ISR member of a partition without a leader (ELR-4). Null if the state names none. */
export function mayBeLast({ leader, isr, elr, lastKnownElr }: PartitionState): Brokers | null {
  if (leader !== NO_LEADER) return null;
  return [isr, lastKnownElr, elr].find((brokers) => brokers?.length) ?? null;
}

/** Those that were the last in the ISR. An ELR of several brokers also has some that left earlier. */
export function lastInSync(state: PartitionState): Brokers | null {
  const named = mayBeLast(state);
  return named?.length === 1 || state.isr?.length || state.lastKnownElr?.length ? named : null;
}

/** The departures that took the partition offline or below its minimum. Empty if none did, or if their order is unknown. */
export function decisiveDepartures(change: Change): readonly Movement[] {
  const { source, state, time, isDirect, before, after, left } = change;
  if (!isOffline(after) && (!after.isBelowMinIsr || before.isBelowMinIsr)) return NONE;
  if (source === 'inferred') return change.isUnordered === true ? NONE : left;
  const named = lastInSync(state);
  if (named !== null) return left.filter(({ broker }) => named.includes(broker)).slice(-1);
  // During a gap in the lines, the brokers may have left in any order, and another one may have led.
  const hasGap = !isDirect && time !== null && (source === 'output' || time.earliest < time.latest);
  if (isOffline(after)) return hasGap ? NONE : left.slice(-1);
  const isOneStep =
    isDirect || time === null || left.every(({ reason }) => reason === 'lag' || reason === 'link');
  if (before.isIsrShown && ((isOneStep && !hasGap) || left.length === 1)) return left;
  return left.filter(
    ({ broker, outage }) =>
      (broker === before.leader && !hasGap) ||
      (source === 'log' && !state.believed && isRemovedAt(outage, state.time)),
  );
}

function isRemovedAt(outage: Movement['outage'], time: number | null): boolean {
  const { earliest = NaN, latest = NaN } = outage?.removal?.time ?? {};
  return time !== null && time - CLOCK_SKEW_MS <= earliest && latest <= time + CLOCK_SKEW_MS;
}
