/** What the users of all partitions suffered, whatever the cause. */
import type { PartitionEvidence } from '../../evidence';
import type { Bounds } from '../../history/bounds';
import { isOffline, lengthOf, periodsOf, type Change } from '../../history/change';
import { offsetsRemovedBy, type Truncation } from '../../history/truncations';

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
  /** Without a length: a recovery between two outages leaves no line in some logs. */
  readonly underReplicated: { count: number };
  /** How many partitions had each of these. */
  unclean: number;
  outsideIsr: number;
  readonly truncated: { count: number; offsets: number };
}

export function noHarms(): Harms {
  const none = (): Harm => ({ count: 0, longest: { earliest: 0, latest: 0 } });
  return {
    offline: none(),
    belowMinIsr: none(),
    underReplicated: { count: 0 },
    unclean: 0,
    outsideIsr: 0,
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
  if (changes.some(({ before, after }) => before.isUnderReplicated || after.isUnderReplicated))
    harms.underReplicated.count += 1;
  for (const kind of ['unclean', 'outsideIsr'] as const)
    if (changes.some(({ election }) => election === kind)) harms[kind] += 1;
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
