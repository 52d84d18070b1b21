/** What can be measured in a run, with its unit. Times are summed over the run, and end with it. */
export const MEASURE_UNITS = {
  /** The longest time from sending a record to its acknowledgement or failure. */
  producerWait: 'ms',
  /** Records that were acknowledged, including those that were lost afterwards. */
  acknowledged: 'count',
  /** Records whose producer got an error. */
  failed: 'count',
  /** Acknowledged records that the newest leader lacks. */
  lost: 'count',
  /** Records that are in the log more than once. */
  duplicated: 'count',
  /** Records that replicas removed from their logs. */
  truncated: 'count',
  /** The fewest members that an ISR had. */
  smallestIsr: 'count',
  /** How often a partition got another leader. */
  leaderChanges: 'count',
  /** For how long a partition was under-replicated. */
  underReplicatedTime: 'ms',
  /** For how long a partition had no leader. */
  offlineTime: 'ms',
  /** The most partitions that were offline or below min.insync.replicas at once. */
  blockedPartitions: 'count',
} as const;

export type MeasureName = keyof typeof MEASURE_UNITS;

export const MEASURE_NAMES = Object.keys(MEASURE_UNITS) as MeasureName[];
