import { messages, type Value } from '#i18n/messages';

/** Answers to why about log directories, failed partitions and throttles. `disk` is one of the first two messages. */
export const diskWhy = messages('disk-why', {
  onlyDisk: (broker: Value) => `Broker ${broker}’s disk`,
  oneDisk: (broker: Value, dir: Value) => `The disk of broker ${broker}’s log directory ${dir}`,
  failed: (disk: Value) => `${disk} has failed.`,
  full: (disk: Value) => `${disk} is full.`,
  slow: (disk: Value, time: Value) =>
    `${disk} is slow. A follower’s append there, or a leader’s read for a follower, takes ${time}. A real disk would also delay a leader’s own appends, but the model does not.`,
  repaired: (disk: Value) => `${disk} is repaired, and is used again after a restart.`,
  notNoticed: 'The broker notices at its next append or high watermark checkpoint.',
  halted: (broker: Value) =>
    `Broker ${broker} has halted after an I/O error in the directory with its metadata log.`,
  replicaOffline: (broker: Value, dir: Value) =>
    `Broker ${broker}’s replica is offline after an I/O error in log directory ${dir}.`,
  servesNothing:
    'The broker keeps running, but it neither fetches this partition nor serves it. Requests get KAFKA_STORAGE_ERROR.',
  notReported: 'The controller has not learned of the offline directory yet.',
  restartIsUnclean:
    'The replica returns only after a repair and a restart. That restart counts as unclean, which removes the broker from the ELR.',
  inIsrLeaderOffline: (broker: Value) =>
    `Broker ${broker} is in the ISR, but cannot fetch while the leader’s replica is offline.`,
  outsideLeaderOffline: (broker: Value) =>
    `Broker ${broker} is not in the ISR. It cannot rejoin while the leader’s replica is offline.`,
  inOfflineLogDir: 'has its replica in an offline log directory',
  stillAwaited: (broker: Value, until: Value) =>
    `The leader still waits for broker ${broker}, which has left the ISR but is not fenced. That wait ends ${until}, when replica.lag.time.max.ms has passed.`,
  partitionFailed: (broker: Value) =>
    `Broker ${broker}’s fetcher has marked the partition as failed. Only a new leader epoch or a restart resumes fetching.`,
  appending: (broker: Value, until: Value) =>
    `Broker ${broker} is appending to a slow disk, and fetches nothing from this leader meanwhile. The append ends ${until}.`,
  reading: (leader: Value, broker: Value, until: Value) =>
    `The leader, broker ${leader}, is reading from its slow disk for broker ${broker}’s fetch. The read ends ${until}.`,
  followerThrottled: (broker: Value) =>
    `Broker ${broker} has exceeded follower.replication.throttled.rate, and leaves the partition out of its fetches.`,
  leaderThrottled: (leader: Value, broker: Value) =>
    `Broker ${leader} has exceeded leader.replication.throttled.rate, and sends no records to broker ${broker}, which is outside the ISR.`,
});
