import { messages, type Value } from '#i18n/messages';

/** Accessible names and tooltips of the stage. */
export const descriptions = messages('descriptions', {
  noLeader: 'The partition has no leader.',
  leader: (broker: number, epoch: number) => `Broker ${broker} is the leader in epoch ${epoch}.`,
  isr: (members: string, minimum: number) =>
    `In-sync replicas: ${members}; at least ${minimum} needed for acks=all.`,
  enclosure:
    'The in-sync replicas (ISR): the replicas that must have a record before it is committed.',
  highWatermark: (offset: number) => `High watermark ${offset}.`,
  logEnd: (broker: number, offset: number) => `broker ${broker} at ${offset}`,
  logEnds: (list: Value) => `Log end offsets: ${list}.`,
  inIsr: 'in the ISR',
  notInIsr: 'not in the ISR',
  offsets: (end: number, highWatermark: number) =>
    `log end offset ${end}, high watermark ${highWatermark}`,
  record: (value: string, offset: number, broker: number, epoch: number, state: string) =>
    `Record ${value} at offset ${offset} of broker ${broker}, epoch ${epoch}, ${state}.`,
  belowHighWatermark: 'below its high watermark',
  aboveHighWatermark: 'not below its high watermark',
  deleted: 'deleted, below the log start offset',
  logStart: (offset: number) => `log start offset ${offset}`,
  beingAdded: 'being added by a reassignment',
  beingRemoved: 'being removed by a reassignment',
  justTruncated: 'truncated',
  leaderWatermark: (offset: number) => `High watermark ${offset}: records below it are committed.`,
  replicaWatermark: (broker: number, offset: number) =>
    `Broker ${broker}’s local high watermark is ${offset}.`,
  controller: (state: string) => `The controller is ${state}.`,
  registration: (epoch: number, eligible: string, lastLeader: Value) =>
    `Partition epoch ${epoch}. Eligible leader replicas: ${eligible}. Last known leader: ${lastLeader}.`,
  recovering: 'The partition is recovering.',
  messagesInFlight: 'Messages in flight',
  windowName: 'Visible offsets',
  window: (first: number, last: number, count: number) =>
    `Offsets ${first} to ${last} of ${count} records`,
  noQuorum: 'The controller has no quorum.',
  progress: (leader: number, follower: number, offset: number) =>
    `Broker ${leader} knows that broker ${follower} has the records before offset ${offset}.`,
  noProgress: (leader: number, follower: number) =>
    `Broker ${leader} has had no fetch from broker ${follower} since it became the leader.`,
  holdsBack: 'This follower holds the high watermark back.',
  doesNotCount: 'The high watermark does not wait for this follower.',
  heldByMinIsr: 'It cannot advance while the ISR is smaller than min.insync.replicas.',
});
