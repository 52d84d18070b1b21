import { ascending } from '../../explain/partition';
import { sayOf } from '../../explain/tally';
import { holdersOf, type LayoutPartition } from '../layout';
import { someBrokers } from './factors';
import t from '#texts/cluster-stops';

/** Describe output does not show whether the members of an ELR crashed, and so will leave it when they return. */
export function lastKnownLeaderWarning(offline: readonly LayoutPartition[]): string[] {
  const affected = offline.filter(
    (each) => holdersOf(each).length > 1 && Boolean(each.elr?.length && each.lastKnownElr?.length),
  );
  const leaders = ascending(affected.flatMap(({ lastKnownElr }) => lastKnownElr ?? []));
  return sayOf(affected, (partitions) =>
    t().startLastKnownLeader(partitions, someBrokers(leaders)),
  );
}

/** A broker that crashed can be elected without its last records, and the other replicas then truncate theirs. */
export function copyAdvice(offline: readonly LayoutPartition[]): string[] {
  return sayOf(
    offline.filter((each) => holdersOf(each).length > 1),
    t().copyBeforeStart,
  );
}
