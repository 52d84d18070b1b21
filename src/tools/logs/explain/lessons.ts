/** A step of a Kafka scenario. */
export interface Lesson {
  readonly id: string;
  readonly step: string;
}

/** Where each mechanism is shown. */
export const LESSONS = {
  roles: { id: 'leader-and-followers', step: 'start' },
  shrink: { id: 'follower-leaves-the-isr', step: 'lagging' },
  leaderStalls: { id: 'the-leader-stalls', step: 'stalls' },
  fencing: { id: 'follower-rejoins-the-isr', step: 'crash' },
  rejoin: { id: 'follower-rejoins-the-isr', step: 'caught up' },
  plannedStop: { id: 'rolling-restart', step: 'stop 1' },
  restartTooEarly: { id: 'rolling-restart-without-waiting', step: 'up' },
  failover: { id: 'leader-failover', step: 'crash' },
  preferredLeader: { id: 'leader-failover', step: 'returns' },
  deposedLeader: { id: 'deposed-leader-is-fenced', step: 'deposed' },
  ineligibleReplica: { id: 'fenced-broker-cannot-rejoin', step: 'asked' },
  truncation: { id: 'log-truncation', step: 'diverged' },
  noLeader: { id: 'unclean-leader-election', step: 'outage' },
  uncleanElection: { id: 'unclean-leader-election', step: 'offline' },
  eligibleLeader: { id: 'elr-prevents-data-loss', step: 'nobody' },
  flapping: { id: 'isr-flapping', step: 'resume' },
  minIsr: { id: 'acks-and-min-isr', step: 'two left' },
  minIsrTooHigh: { id: 'min-isr-above-replication-factor', step: 'start' },
  reassignment: { id: 'moving-a-replica', step: 'adding' },
  reassignmentEnd: { id: 'moving-a-replica', step: 'complete' },
  replicationFactor: { id: 'raising-the-replication-factor', step: 'adding' },
  brokerCrash: { id: 'one-crash-many-partitions', step: 'fenced' },
  clusterRestart: { id: 'restarting-a-cluster', step: 'shutdown' },
  leaderImbalance: { id: 'leader-imbalance', step: 'imbalanced' },
  preferredElection: { id: 'leader-imbalance', step: 'preferred' },
  diskFailure: { id: 'disk-failure', step: 'offline' },
  placement: { id: 'placement-without-racks', step: 'fenced' },
} as const satisfies Record<string, Lesson>;

/** The URL hash that opens a lesson at its step. */
export function lessonHash({ id, step }: Lesson): string {
  return `#/kafka/${id}/${encodeURIComponent(step)}`;
}
