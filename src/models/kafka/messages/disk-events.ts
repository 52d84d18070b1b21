import { messages, type Value } from '#i18n/messages';

/** Sentences about log directories and fetchers. `disk` is one of the first two messages. */
export const diskEvents = messages('disk-events', {
  onlyDisk: (broker: Value) => `broker ${broker}’s disk`,
  oneDisk: (broker: Value, dir: Value) => `the disk of broker ${broker}’s log directory ${dir}`,
  diskFailed: (disk: Value) => `${disk} fails. The broker notices at its next write.`,
  diskFull: (disk: Value) => `${disk} is full. The broker notices at its next write.`,
  diskSlow: (disk: Value, time: Value) =>
    `${disk} becomes slow. A follower’s append there, or a leader’s read for a follower, now takes ${time}.`,
  diskRepaired: (disk: Value) => `${disk} is repaired.`,
  needsRestart: 'The directory stays offline until the broker starts again.',
  onlyLogDirOffline: (broker: Value) =>
    `Broker ${broker} gets an I/O error in its only log directory.`,
  metadataLogDirOffline: (broker: Value) =>
    `Broker ${broker} gets an I/O error in the directory with its metadata log.`,
  logDirOffline: (broker: Value, dir: Value) =>
    `Broker ${broker} takes log directory ${dir} offline and keeps running.`,
  replicasOffline: (partitions: Value) => `It stops serving and fetching ${partitions}.`,
  halts: (broker: Value) =>
    `Broker ${broker} halts because of its disk, without a controlled shutdown.`,
  slowAppend: (broker: Value, leader: Value, time: Value) =>
    `Broker ${broker} needs ${time} to append what it fetched. Until then, it fetches nothing more from broker ${leader}.`,
  slowRead: (broker: Value, follower: Value, time: Value) =>
    `Broker ${broker} needs ${time} to read records for broker ${follower}, which has to wait.`,
  storageError: (broker: Value) =>
    `Broker ${broker} cannot write what it fetched, and stops fetching the partition.`,
  exception: (broker: Value) =>
    `Broker ${broker}’s fetcher marks the partition as failed. It tries again only in a new leader epoch or after a restart.`,
  haltedNeedsRestart: 'The broker has halted, and needs a restart.',
});
