import { NO_LEADER, type Brokers, type PartitionState } from '../evidence';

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
