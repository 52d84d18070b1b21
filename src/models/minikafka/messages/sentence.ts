import { messages, type Value } from '#i18n/messages';

/** Event sentences of MiniKafka: restarts, elections, truncation, the clock, reads and producers. */
export const sentence = messages('sentence', {
  clusterCrashes:
    'The cluster crashes. The logs, leader, leader epoch and producer names survive on disk.',
  clusterStops:
    'The cluster shuts down. The logs, leader, leader epoch and producer names are saved on disk.',
  reopensUnderSaved: (leader: Value, epoch: Value, isr: Value, mark: Value) =>
    `The cluster restarts with its saved leader, broker ${leader}, in epoch ${epoch}. The ISR is ${isr}, and ${mark}.`,
  reopens: (isr: Value, mark: Value) =>
    `The cluster restarts. The ISR is ${isr}, and ${mark}, the lowest LEO of all replicas.`,
  truncatedToFetch: (broker: Value, leader: Value, to: Value, removed: Value) =>
    `Broker ${broker} truncates its log to the high watermark (${to}). Its log was longer than broker ${leader}’s. ${removed}.`,
  truncatedToLead: (broker: Value, to: Value, removed: Value) =>
    `Broker ${broker} truncates its log to the high watermark (${to}) before becoming leader. ${removed}.`,
  truncatedToFollow: (broker: Value, to: Value, removed: Value) =>
    `Broker ${broker} truncates its log to the high watermark (${to}) before becoming a follower. ${removed}.`,
  truncatedManually: (broker: Value, to: Value, removed: Value) =>
    `Broker ${broker}’s log is manually truncated to offset ${to}. ${removed}.`,
  hwAdvanced: (to: Value) =>
    `The high watermark advances to ${to}. Every in-sync replica has reached that offset.`,
  hwAdvancedAlone: (to: Value, broker: Value) =>
    `The high watermark advances to ${to}. Broker ${broker} is the only in-sync replica.`,
  cannotLeadOutside: (broker: Value, isr: Value) =>
    `Broker ${broker} cannot become leader because it is not in the ISR ${isr}.`,
  cannotLeadInside: (broker: Value, highWatermark: Value) =>
    `Broker ${broker} cannot become leader. The high watermark (${highWatermark}) falls inside one of its batches.`,
  rejoins: (broker: Value, epoch: Value) =>
    `Broker ${broker} rejoins as a follower in epoch ${epoch}. Its last fetch time is reset.`,
  timePasses: (elapsed: Value) => `${elapsed} Nothing else changes.`,
  readsNothing: (offset: Value, end: Value) =>
    `A consumer reads from offset ${offset} and gets no records. The readable log ends at offset ${end}.`,
  reads: (values: Value, offset: Value, broker: Value) =>
    `A consumer reads ${values} from broker ${broker}, starting at offset ${offset}.`,
  readRejected: (broker: Value, offset: Value, start: Value, end: Value) =>
    `Broker ${broker} rejects the read at offset ${offset}. Its log runs from offset ${start} to ${end}.`,
  epochAnnounced: (producer: Value, epoch: Value) =>
    `Producer ${producer} announces producer epoch ${epoch}. Older epochs are now rejected.`,
  producerOpened: (name: Value, producer: Value, epoch: Value) =>
    `Producer ${name} gets ID ${producer} and producer epoch ${epoch}. Both are saved to disk.`,
  epochRejected: (producer: Value, epoch: Value) =>
    `Producer ${producer} cannot announce producer epoch ${epoch} because a newer one exists.`,
  leaderCannotRejoin: (broker: Value) =>
    `Broker ${broker} is the leader, so it cannot rejoin as a follower.`,
  leaderCannotLeave: (broker: Value) =>
    `Broker ${broker} is the leader, so it cannot leave the ISR.`,
  cannotRejoinInside: (broker: Value, highWatermark: Value) =>
    `Broker ${broker} cannot rejoin. The high watermark (${highWatermark}) falls inside one of its batches.`,
  cannotTruncateInsideBatch: (broker: Value) =>
    `Broker ${broker} cannot truncate its log in the middle of a batch.`,
  cannotTruncateOutsideLog: (broker: Value, to: Value, start: Value, end: Value) =>
    `Broker ${broker} cannot truncate to offset ${to}. Its log runs from offset ${start} to ${end}.`,
  highWatermarkChange: (from: number, to: number) =>
    to === from
      ? `the high watermark stays at ${to}`
      : `the high watermark ${to < from ? 'falls' : 'rises'} from ${from} to ${to}`,
  elected: (leader: Value, epoch: Value, how: { stays: boolean; saved: boolean }) =>
    `Broker ${leader} ${how.stays ? 'remains the leader, now' : 'becomes the leader'} in epoch ${epoch}.${how.saved ? '' : ' The change is not saved, so a restart will undo it.'}`,
  simplified: 'MiniKafka is a simplified model, so this does not show what real Kafka does.',
});
