import type { COURSE } from '../../content/course/order';
import { messages } from '../../i18n/messages';

/** What leads from the end of each lesson to the next one, by the lesson's id. */
export const transitions = messages('transitions', {
  'leader-and-followers':
    'Until a follower has copied a record, one crash could lose it. So when does Kafka call a record safe?',
  'how-a-record-is-committed':
    'A consumer always waits for the commit. A producer can choose whether to wait, and that choice decides what it can lose.',
  'acks-and-min-isr':
    'With acks=all, a write waits for the whole ISR. One stuck follower could then block the partition forever, unless something removes it.',
  'follower-leaves-the-isr':
    'Writes work again, but with one copy fewer. The partition gets that copy back only when the follower returns to the ISR.',
  'follower-rejoins-the-isr':
    'So far, only followers have failed. When the leader fails, the ISR tells the controller who can take over.',
  'leader-failover':
    'That leader had really crashed. But the controller sees only missing heartbeats, so it can also replace a leader that is still running.',
  'deposed-leader-is-fenced':
    'A deposed leader can be left with records that the new leader never received. It must truncate them before it can become a follower.',
  'log-truncation':
    'Truncation removed only uncommitted records, because the new leader came from the ISR. Sometimes no ISR member is left to elect.',
  'unclean-leader-election':
    'You have now seen two ways to lose an acknowledged record. The opposite can happen too: a write that seems to fail can be stored twice.',
  'retries-and-idempotence':
    'That is how one partition is replicated. Part 2 applies the same rules to a cluster, where many partitions share each broker.',
  'topic-across-brokers':
    'A broker leads some partitions and follows others. A single crash therefore causes several different failures at once.',
  'one-crash-many-partitions':
    'A crash is unplanned. Far more often you stop brokers on purpose, and then the timing is up to you.',
  'restarting-a-cluster': 'A safe restart keeps writes flowing. It does not keep the load even.',
  'leader-imbalance':
    'So far, every disk has worked. When one fails, a broker can keep running and still lose some of its replicas.',
  'disk-failure':
    'To survive the loss of a whole zone, you put each replica in a different zone. That is safer, but traffic between zones costs money.',
  'reading-from-a-follower':
    'Every replica has stayed on the broker where it was created. The last lesson moves one, with the same fetches and the same ISR.',
  'moving-a-replica':
    'That is the whole course. Followers fetch, the high watermark follows the slowest ISR member, and the controller decides who leads and who is in sync. Now see what those rules mean for your own cluster.',
} satisfies Record<(typeof COURSE)[number], string>);
