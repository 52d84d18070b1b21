/** The situations that Kafka's scenarios must cover between them. coverage.test.ts checks that they do. */
export const SITUATIONS = [
  'healthy commit',
  'acks=1 loss',
  'slow follower',
  'dead idle follower',
  'below the minimum ISR',
  'truncation to the high watermark',
  'fast elections',
  'lost AlterPartition response',
  'stale broker epoch',
  'unclean election',
  'last replica standing',
  'fetch without leader epoch',
  'zombie leader',
  'zombie leader alone in the ISR',
  'flapping follower',
  'rolling restart',
  'lower high watermark after failover',
  'duplicate across failover',
  'error after the append',
  'log deleted after a clean shutdown',
  'raised minimum ISR',
] as const;

export type Situation = (typeof SITUATIONS)[number];
