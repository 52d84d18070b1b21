/** Only the last member of an ISR takes a partition offline. The broker whose log was read need not be that one. */
import { NO_LEADER, type Brokers, type PartitionState } from '../evidence';
import { isOffline, type Change, type Movement } from './change';

/** The brokers that a state without a leader names as the last in its ISR. Null if it names none. */
export function lastInSync({ leader, isr, elr, lastKnownElr }: PartitionState): Brokers | null {
  if (leader !== NO_LEADER) return null;
  // A larger ELR also has brokers that left earlier.
  return (
    [isr, lastKnownElr, elr?.length === 1 ? elr : null].find((brokers) => brokers?.length) ?? null
  );
}

/** The departure that took the partition offline, if the lines tell which it was. */
export function finalDeparture(change: Change): Movement | undefined {
  const { source, state, time, isDirect, after, left } = change;
  if (!isOffline(after)) return undefined;
  const last = left.at(-1);
  if (source === 'inferred') return last;
  const named = lastInSync(state);
  if (named !== null) return left.findLast(({ broker }) => named.includes(broker));
  // During a gap in the lines, another member may have led.
  const hasGap = !isDirect && time !== null && time.earliest < time.latest;
  return hasGap ? undefined : last;
}
