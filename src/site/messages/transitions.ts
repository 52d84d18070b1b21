import type { COURSE } from '../../content/course/order';
import { messages } from '../../i18n/messages';

/** What leads from the end of each lesson to the next one, by the lesson's id. */
export const transitions = messages('transitions', {
  'leader-and-followers':
    'A follower can fall behind, so a record on the leader is not safe yet. Kafka needs a rule for when it is.',
  'how-a-record-is-committed':
    'A consumer always waits for the commit. A producer can choose whether to wait, and that choice decides what it can lose.',
  'acks-and-min-isr':
    'With acks=all, a write waits for the whole ISR. One stuck follower could then block the partition forever, unless something removes it.',
  'follower-leaves-the-isr':
    'Writes work again, but with one copy fewer. The partition gets that copy back only when the follower returns to the ISR.',
  'follower-rejoins-the-isr':
    'So far, only followers have failed. The ISR is kept so carefully for the day when the leader fails.',
  'leader-failover':
    'That leader had really crashed. But the controller sees only missing heartbeats, so it can also replace a leader that is still running.',
  'deposed-leader-is-fenced':
    'At the end, two brokers removed a record that the new leader did not have. How did they know what to remove, and can it be a record that was acknowledged?',
  'log-truncation':
    'Truncation removed only uncommitted records, because the new leader came from the ISR. Sometimes no ISR member is left to elect.',
  'unclean-leader-election':
    'With acks=all and clean elections, a failure gives the producer an error, and the producer retries. That retry has a risk of its own.',
  'retries-and-idempotence':
    'That is how one partition is replicated. Part 2 applies the same rules to a cluster, where many partitions share each broker.',
  'topic-across-brokers':
    'Each broker has a different role in each partition. A single crash therefore causes several different failures at once.',
  'one-crash-many-partitions':
    'A crash is unplanned. Far more often you stop brokers on purpose, and then the timing is up to you.',
  'restarting-a-cluster':
    'After the restarts, every partition was healthy, but one broker led them all.',
  'leader-imbalance':
    'Until now, a broker was either up or down. A broker with several disks can also fail in part.',
  'disk-failure':
    'Replicas protect against failures. When they are in different zones, they can also save money.',
  'reading-from-a-follower':
    'Every replica has stayed on the broker where it was created. The last lesson moves one, with the same fetches and the same ISR.',
  'moving-a-replica':
    'That is the whole course. Followers fetch, the high watermark follows the slowest ISR member, and the controller decides who leads and who is in sync. Now see what those rules mean for your own cluster.',
} satisfies Record<(typeof COURSE)[number], string>);
