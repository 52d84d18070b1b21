/** Whose start can lose acknowledged records. All advice to start a broker takes its warning from here. */
import { NO_LEADER, type Brokers } from '../evidence';
import type { Cluster } from './cluster';
import { awaitedBy, holdersOf, type LayoutPartition } from './layout';

/** The replicas that may be down, and whose start gives the partition an unclean election if those are enabled. */
export function outdatedIn(partition: LayoutPartition, { serving }: Cluster): Brokers {
  if (partition.leader !== NO_LEADER) return [];
  const awaited = awaitedBy(partition);
  return holdersOf(partition).filter((id) => !awaited.includes(id) && !serving.has(id));
}

/** Such an election is unclean, and happens whatever the setting says. */
export function awaitsLastKnownLeader(partition: LayoutPartition): boolean {
  const { leader, isr, elr, lastKnownElr } = partition;
  return leader === NO_LEADER && !isr?.length && !elr?.length && Boolean(lastKnownElr?.length);
}
