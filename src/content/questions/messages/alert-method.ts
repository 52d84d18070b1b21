import { messages } from '#i18n/messages';

/** The method that leads from an alert to its cause. */
export const alertMethod = messages('alert-method', {
  title: 'From an alert to its cause',
  belief: 'The broker that raises the alert is the one at fault.',
  summary:
    'Leaders report the followers that their ISRs lack, so an alert often comes from a healthy broker. Before you restart anything, look for a missing controller or broker, a recent restart, an offline log directory, a pattern in the under-replicated partitions, and then a setting.',
  practice: 'Practise the method in the drills',
  silentQuestion: 'Is a controller active, and does every broker report metrics?',
  silentAdvice:
    'ActiveControllerCount must add up to 1. Without an active controller, no leader or ISR changes, so restore the controllers first. Next, look for a gap in Uptime. A broker that is down or paused reports nothing, so the alert always comes from the others. Then run systemctl status. The status “failed” can be a crash, but also a clean stop, which exits with 143. The end of the broker’s log tells them apart. A process that is inactive was stopped on purpose, so ask what else has been restarted. One that is running but silent may be unreachable, or paused, which usually ends by itself. If no machine of a zone can be reached, the zone is down or disconnected.',
  restartedQuestion: 'Has a broker restarted in the last minute?',
  restartedAdvice:
    'Only a restart resets Uptime. One broker that shut down cleanly and is starting again needs nothing but time. Several such brokers, with FencedBrokerCount above 1, are a rolling restart that did not wait.',
  directoryQuestion: 'Is a log directory offline?',
  directoryAdvice:
    'Look at OfflineLogDirectoryCount, or run kafka-log-dirs.sh --describe. A broker with a failed disk can keep running, and then leaves only some of its ISRs. It needs a repair, and then a restart. Replace a disk only if its partitions have leaders on other brokers. In KRaft, a replaced disk needs kafka-storage.sh format before the restart.',
  missingQuestion: 'What do the under-replicated partitions have in common?',
  missingAdvice:
    'Run kafka-topics.sh --describe --under-replicated-partitions. If one running follower is missing from the ISRs of several leaders, check that follower: it may be slow, unreachable, fenced, throttled or still catching up. If all the followers of one leader are missing, check that leader: it may be slow, unreachable or throttled. If only one follower of only one leader is missing, suspect the link between them. MaxLag stays at 0 on a follower that cannot fetch at all.',
  settingsQuestion: 'If every ISR is complete, is a setting to blame?',
  settingsAdvice:
    'Compare min.insync.replicas with the replication factor in kafka-topics.sh --describe. Before Kafka 3.7, a higher minimum rejects every acks=all write. Then run kafka-reassign-partitions.sh --list. A replica that moves under too low a throttle never catches up.',
});
