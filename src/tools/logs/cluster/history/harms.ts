/** What the users of all partitions suffered, whatever the cause. */
import type { PartitionEvidence } from '../../evidence';
import { partitionName } from '../../explain/partition';
import type { Bounds } from '../../history/bounds';
import { isOffline, lengthOf, periodsOf, type Change } from '../../history/change';
import { offsetsRemovedBy, type Truncation } from '../../history/truncations';
import { mayBeFrom, type WriteError } from './write-errors';

export interface Harm {
  /** How many partitions certainly suffered it. */
  count: number;
  /** Of the longest period. */
  longest: Bounds;
}

export interface Harms {
  readonly offline: Harm;
  /** With a leader, and below min.insync.replicas. */
  readonly belowMinIsr: Harm;
  /** The errors that no period of `belowMinIsr` accounts for. */
  otherErrors: readonly WriteError[];
  /** Without a length: a recovery between two outages leaves no line in some logs. */
  readonly underReplicated: { count: number };
  /** Those that are not counted as offline. */
  mayBeOffline: number;
  readonly truncated: { count: number; offsets: number };
}

export function noHarms(errors: readonly WriteError[]): Harms {
  const none = (): Harm => ({ count: 0, longest: { earliest: 0, latest: 0 } });
  return {
    offline: none(),
    belowMinIsr: none(),
    otherErrors: errors,
    underReplicated: { count: 0 },
    mayBeOffline: 0,
    truncated: { count: 0, offsets: 0 },
  };
}

export function addHarms(
  harms: Harms,
  partition: PartitionEvidence,
  changes: readonly Change[],
  truncations: readonly Truncation[],
): void {
  const offline = periodsOf(changes, isOffline);
  const below = periodsOf(changes, ({ isBelowMinIsr }) => isBelowMinIsr);
  const blocked = below.length > 0 ? below.map(lengthOf) : rejectionsIn(partition.facts);
  add(harms.offline, offline.map(lengthOf));
  add(harms.belowMinIsr, blocked);
  if (blocked.length > 0) {
    const name = partitionName(partition);
    harms.otherErrors = harms.otherErrors.filter((error) => !mayBeFrom(error, name, below));
  }
  if (changes.some(({ before, after }) => before.isUnderReplicated || after.isUnderReplicated))
    harms.underReplicated.count += 1;
  if (offline.length === 0 && changes.some(({ after }) => after.mayBeOffline))
    harms.mayBeOffline += 1;
  if (truncations.length === 0) return;
  harms.truncated.count += 1;
  harms.truncated.offsets += offsetsRemovedBy(truncations);
}

/** Two rejections do not prove that the writes between them were rejected too. */
function rejectionsIn(facts: PartitionEvidence['facts']): Bounds[] {
  return facts.some(({ kind }) => kind === 'notEnoughReplicas')
    ? [{ earliest: 0, latest: Infinity }]
    : [];
}

function add(harm: Harm, lengths: readonly Bounds[]): void {
  if (lengths.length > 0) harm.count += 1;
  for (const { earliest, latest } of lengths)
    harm.longest = {
      earliest: Math.max(harm.longest.earliest, earliest),
      latest: Math.max(harm.longest.latest, latest),
    };
}
