/** The ids of the course's lessons, in order. */
export const COURSE = [
  'leader-and-followers',
  'how-a-record-is-committed',
  'acks-and-min-isr',
  'follower-leaves-the-isr',
  'follower-rejoins-the-isr',
  'leader-failover',
  'deposed-leader-is-fenced',
  'log-truncation',
  'unclean-leader-election',
  'retries-and-idempotence',
] as const;
