import { messages, type Value } from '#i18n/messages';

/** What a drill's run answers to the method's questions. */
export const drillMethod = messages('drill-method', {
  foundEarlier: 'An earlier question of the method already points to another cause.',
  allReport: 'At the time of the alert, every broker reported metrics.',
  someSilent: (brokers: string) => `At the time of the alert, no metrics came from ${brokers}.`,
  controllerActive: 'A controller was active, as in every drill.',
  noneRestarted: 'No broker that reported metrics had restarted.',
  someRestarted: (brokers: string) => `Uptime was below one minute on ${brokers}.`,
  noDirectory: 'No broker reported an offline log directory.',
  someDirectory: (brokers: string) => `A log directory was offline on ${brokers}.`,
  noneMissing: 'No partition with a leader was under-replicated.',
  leaderMisses: (leader: Value, followers: string) =>
    `ISRs that broker ${leader} led were missing ${followers}.`,
  noSetting: 'No minimum was too high, and no replica was moving.',
  tooSmall: (partitions: string) =>
    `min.insync.replicas exceeded the replication factor of ${partitions}.`,
  moving: (partitions: string) => `A replica of ${partitions} was moving.`,
});
