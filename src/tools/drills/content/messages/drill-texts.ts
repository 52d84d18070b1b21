import { messages } from '#i18n/messages';

/** For each drill: its title and the alert's note, which name only symptoms, and for the reveal its clue and its fix. */
export const drillTexts = messages('drill-texts', {
  'under-replicated-at-night.title': 'Under-replicated partitions at 3 a.m.',
  'under-replicated-at-night.note': 'Some writes were slow for a few seconds.',
  'under-replicated-at-night.clue': (place: string) =>
    `The metrics of ${place} stop, and systemd shows that its process has failed. The alert comes from the other brokers, because only leaders count under-replicated partitions.`,
  'under-replicated-at-night.fix': 'Start that broker, and leave the others alone.',

  'leaders-have-moved.title': 'Leaders have moved',
  'leaders-have-moved.note': 'Some writes have taken much longer than usual.',
  'leaders-have-moved.clue': (place: string) =>
    `OfflineLogDirectoryCount is 1 on ${place}, which keeps running. Only the replicas in that directory have left their ISRs.`,
  'leaders-have-moved.fix':
    'Have the disk repaired, and then restart the broker. An offline log directory comes back only after a restart. In KRaft, a replaced disk needs kafka-storage.sh format before the restart.',

  'many-short-isrs.title': 'Many ISRs have shrunk',
  'many-short-isrs.note': 'Some writes were slow for a few seconds.',
  'many-short-isrs.clue': (place: string) =>
    `The metrics of ${place} stop in the same second, and neither machine can be reached. They are the only brokers in their zone.`,
  'many-short-isrs.fix':
    'Have the zone repaired. Until then, any further restart leaves partitions with too few replicas.',

  'a-latency-spike.title': 'A latency spike',
  'a-latency-spike.note': 'Some writes have taken much longer than usual.',
  'a-latency-spike.clue': (place: string) =>
    `The metrics of ${place} stop, although systemd shows that its process is running. When they return, its uptime has not been reset.`,
  'a-latency-spike.fix':
    'Wait. The broker resumes and rejoins by itself. Afterwards, look at its garbage collection log.',

  'paged-again.title': 'Paged again',
  'paged-again.note': 'Nobody has complained yet.',
  'paged-again.clue': (place: string) =>
    `Only ${place} is missing from the ISRs. It has logged a controlled shutdown and a start, and its uptime has been reset. Every partition still accepts writes.`,
  'paged-again.fix':
    'Wait. Every restart causes under-replicated partitions until the broker has caught up.',

  'writes-are-rejected.title': 'Writes are rejected',
  'writes-are-rejected.note': 'One service cannot write.',
  'writes-are-rejected.clue': (place: string) =>
    `No partition of ${place} is under-replicated, and yet each is below its minimum. The topic has two replicas, and min.insync.replicas is 3. Only since Kafka 3.7 is the minimum capped at the number of replicas.`,
  'writes-are-rejected.fix': 'Lower min.insync.replicas of that topic, or give it more replicas.',

  'a-long-wait.title': 'A long wait',
  'a-long-wait.note': 'A maintenance job should have finished by now.',
  'a-long-wait.clue': (place: string) =>
    `A replica is moving to ${place}, under a throttle that is lower than the rate at which the partition is written. The new replica can never catch up.`,
  'a-long-wait.fix':
    'Run the reassignment again with --additional and a throttle of several times the write rate, and afterwards with --verify. Cancelling also clears the alert, but the replica still has to be moved.',

  'a-burst-of-errors.title': 'A burst of errors',
  'a-burst-of-errors.note': 'Both services have had trouble writing.',
  'a-burst-of-errors.clue': (place: string) =>
    `The logs of ${place} show controlled shutdowns a few seconds apart, and FencedBrokerCount rises above 1. No broker was back before the next one stopped.`,
  'a-burst-of-errors.fix':
    'Start the broker that is still stopped. Next time, wait until no partition is under-replicated before each stop.',

  'one-topic-is-stuck.title': 'One topic is stuck',
  'one-topic-is-stuck.note': 'One service cannot write some of its records.',
  'one-topic-is-stuck.clue': (place: string) =>
    `The offline partition’s only eligible leader is ${place}, whose process has failed. The other replica is running again, but lacks the records that were acknowledged while it was down.`,
  'one-topic-is-stuck.fix':
    'Start every broker that is listed under Elr or LastKnownElr. An unclean election is faster, but loses those records.',

  'writes-are-slow.title': 'Writes are slow',
  'writes-are-slow.note': 'Some writes have taken much longer than usual.',
  'writes-are-slow.clue': (place: string) =>
    `Several leaders report the problem, and all of them have removed the same follower: ${place}. That broker is running and has no offline directory, so it is too slow.`,
  'writes-are-slow.fix': 'Have that follower’s disk repaired. It then catches up by itself.',

  'requests-time-out.title': 'Requests time out',
  'requests-time-out.note': 'Some writes have taken much longer than usual.',
  'requests-time-out.clue': (place: string) =>
    `Every under-replicated partition has the same leader, ${place}, and it has lost all its followers. Those followers are in sync with other leaders, so the leader is the slow one.`,
  'requests-time-out.fix': 'Have that leader’s disk repaired. Restarting a follower cannot help.',

  'a-replica-stays-out.title': 'A replica stays out of sync',
  'a-replica-stays-out.note': 'Some writes have taken much longer than usual.',
  'a-replica-stays-out.clue': (place: string) =>
    `Every under-replicated partition involves the same leader and the same follower: ${place}. Each works well with the other brokers. MaxLag stays at 0, because a follower that cannot fetch learns of no lag.`,
  'a-replica-stays-out.fix': 'Have the link between the two repaired.',
});
