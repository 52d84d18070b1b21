import { messages } from '../../../../i18n/messages';

/** What the marks of the stage mean. */
export const legend = messages('legend', {
  ok: 'Green means acknowledged.',
  warn: 'Amber means waiting or at risk.',
  bad: 'Red means failed or lost.',
  epochs: 'Records are blue. Where leader epochs matter, they take blue, violet and teal in turn.',
  committed:
    'A solid record is committed. “e0” is its leader epoch, and “seq 0” its sequence number.',
  uncommitted: 'A hatched record is not below this replica’s high watermark yet',
  stored: 'A pale record is on a broker that is down, or that this step is not about',
  unflushed: 'Records that are not flushed to disk yet',
  slot: 'The log end offset, where the next record goes',
  truncated: 'A record that has just been truncated',
  leader: 'The leader',
  deposed:
    'A leader that is down or has not heard of its election, or a broker that only thinks it leads',
  enclosure: 'The in-sync replicas (ISR)',
  pending: 'An ISR change that waits for the controller',
  flag: 'The leader’s high watermark. A follower’s is a thin line.',
  pin: 'How far the leader knows that this follower has fetched',
  waitingPin: 'The follower’s fetch waits for new records',
  slowestPin: 'The follower holds the high watermark back',
  outsidePin: 'The follower is not in the ISR',
  lag: 'Lag. The ring is full at replica.lag.time.max.ms. Other rings show the progress of a copy or a slow disk.',
  message: 'A message that is in flight or has just arrived',
  rejection: 'A rejected request',
  disconnected: 'A disconnected link, between the two ends of the line',
  held: 'A link that holds its messages. A clock means that it delays them.',
  aside: 'A message that this step is not about, such as a metadata update',
  dots: 'A small replica has a filled dot if it is in the ISR, and a hollow one if it is not. “-2” is two records behind.',
  disk: 'A disk (log directory) that holds replicas',
  key: 'A record’s key, which selects its partition',
  zone: 'A band behind brokers is their zone.',
  load: 'A broker’s load: the share of all partitions that it leads',
  health:
    'A partition is healthy (✓) or under-replicated (!), makes writes wait (…), rejects them (!!), or has no reachable leader (✗). “?” is for you to predict.',
});
