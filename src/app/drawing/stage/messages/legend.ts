import { messages } from '#i18n/messages';

/** What the marks of the stage mean. */
export const legend = messages('legend', {
  ok: 'Green means acknowledged.',
  warn: 'Amber means waiting or at risk.',
  bad: 'Red means failed or lost.',
  epochs: 'A record’s colour and its small hexagon are the leader epoch in which it was written.',
  committed: 'A solid record is committed.',
  sequence: 'The producer’s sequence number of a record',
  uncommitted: 'A hatched record is not below this replica’s high watermark yet',
  stored:
    'Grey means down. A grey record is on a broker that is not running, or on an offline disk.',
  unflushed: 'Records that are not flushed to disk yet',
  slot: 'The log end offset, where the next record goes',
  goesOn:
    'The log goes on. A number under the arrow is its high watermark, which lies out of view.',
  truncated: 'A record that has just been truncated',
  leader: 'The leader',
  deposed:
    'A leader that is down or has not heard of its election, or a broker that only thinks it leads',
  enclosure: 'The in-sync replicas (ISR)',
  pending: 'An ISR change that waits for the controller',
  leaderEpoch:
    'A hexagon is the leader epoch that a broker knows or a request carries. A circle is a broker’s number.',
  wire: 'A network link. Requests travel on it. It is dashed while a process at its end does not run.',
  handle: 'Click or tap the scissors to disconnect a link, and its sign to restore it.',
  fetch:
    'A fetch. A follower or a consumer sends it. It waits at the leader, and carries the records back. A dotted one was lost, and one with a cross was rejected.',
  watermarkResponse: 'A fetch response that brings only the high watermark',
  flag: 'The leader’s high watermark, at the end of the shortest bar that counts. A follower’s is a thin line.',
  progress:
    'How much of its log the leader knows this follower to have. The bar grows when the next fetch arrives.',
  slowest: 'This follower holds the high watermark back',
  outside: 'The high watermark does not wait for this follower',
  conditions:
    'A follower’s three conditions for the ISR. The lamps are filled when a refresh acts on them.',
  lag: 'Lag. The ring is full at replica.lag.time.max.ms. Other rings show a session without heartbeats, a copy or a slow disk.',
  message: 'A request, which returns as its response',
  rejection:
    'The receiver compares two values. It lets the request in, or rejects it with an error.',
  disconnected: 'A disconnected link. Its messages stop here.',
  held: 'A link that holds its messages. A clock means that it delays them.',
  oneWay: 'A link that works only in the direction of the arrow',
  aside: 'A metadata update, or another small message',
  heartbeat: 'A broker’s heartbeats reach the controller',
  halo: 'What this step is about',
  dots: 'A small replica has a filled dot if it is in the ISR, and a hollow one if it is not. “-2” is two records behind.',
  disk: 'A disk (log directory) that holds replicas',
  key: 'A record’s key, which selects its partition',
  zone: 'A dashed outline around brokers is their zone.',
  load: 'A broker’s load: the share of all partitions that it leads',
  health:
    'A partition is healthy (✓) or under-replicated (!), makes writes wait (…), rejects them (!!), or has no reachable leader (✗). “?” is for you to predict.',
});
