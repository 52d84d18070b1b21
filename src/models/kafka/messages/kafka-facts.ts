import { messages, type Value } from '#i18n/messages';

/** Explanations of a Kafka message, request, record or controller, and the values of their fields. */
export const kafkaFacts = messages('kafka-facts', {
  timeAgo: (at: Value, ago: Value) => `t = ${at}, ${ago} ago`,
  timeUntil: (at: Value, until: Value) => `t = ${at}, ${until}`,
  noLeaderYet: 'no leader yet',
  of: (part: Value, all: Value) => `${part} of ${all}`,
  notRegistered: 'not registered',
  epochFrom: (epoch: Value, offset: Value) => `${epoch} from ${offset}`,
  brokerEpoch: (epoch: Value) => `broker epoch ${epoch}`,
  nobodyEpoch: (epoch: Value) => `no leader, epoch ${epoch}`,
  itselfEpoch: (epoch: Value) => `itself, epoch ${epoch}`,
  leaderEpoch: (leader: Value, epoch: Value) => `broker ${leader}, epoch ${epoch}`,
  waitsForHighWatermark: (highWatermark: Value, time: Value) =>
    `waiting for HW ${highWatermark}, for up to ${time}`,
  parkedFrom: (offset: Value, until: Value) => `waiting at offset ${offset}, response due ${until}`,
  noFetch: 'no fetch in this epoch',
  neverCaughtUp: 'never caught up',
  caughtUp: (ago: Value) => `caught up ${ago} ago`,
  fetched: (ago: Value) => `fetched ${ago} ago`,
  unknown: 'unknown',
  followerState: (
    end: Value,
    level: Value,
    fetched: Value,
    epochs: { readonly broker: Value; readonly leader: Value },
  ) =>
    `LEO ${end}, ${level}, ${fetched}, broker epoch ${epochs.broker}, leader epoch ${epochs.leader}`,
  broker: (broker: Value) => `broker ${broker}`,
  registeredLeader: (leader: Value, epoch: Value, partitionEpoch: Value) =>
    `The controller’s metadata has broker ${leader} as the leader in epoch ${epoch}, with partition epoch ${partitionEpoch}.`,
  registeredNobody: (epoch: Value, partitionEpoch: Value) =>
    `The controller’s metadata has no leader in epoch ${epoch}, with partition epoch ${partitionEpoch}.`,
  controllerPaused: 'The controller is paused.',
  controllerCrashed: 'The controller has crashed.',
  whatBrokersDo:
    'Each broker acts on the metadata it has applied, which can lag behind the controller’s.',
  registeredOnce: 'registered once',
  registeredTimes: (times: Value) => `registered ${times} times`,
  sessionEnds: (until: Value) => `session expires ${until}`,
  inList: ', ',
  shortPartition: (leader: Value, epoch: Value, partitionEpoch: Value, isr: Value) =>
    `leader ${leader}, epoch ${epoch}, partition epoch ${partitionEpoch}, ISR ${isr}`,
  shortLeader: (leader: Value, epoch: Value) => `leader ${leader}, epoch ${epoch}`,
  coversPartitions: (partitions: Value) => `This one message covers ${partitions}.`,
  shortBroker: (broker: Value, change: Value) => `broker ${broker} ${change}`,
  registered: 'registered',
  fenced: 'fenced',
  unfenced: 'unfenced',
  shuttingDown: 'shutting down',
  shutsDown: 'shuts down',
  unregistered: 'unregistered',
  currentRegistration: 'This record holds the current state of the partition.',
  recordOfBroker: (offset: Value, broker: Value, change: Value) =>
    `Metadata record ${offset} marks broker ${broker} as ${change}.`,
  recordOfConfig: (offset: Value, name: Value, value: Value) =>
    `Metadata record ${offset} sets ${name} to ${value}.`,
  nobodyAsLeader: 'no leader',
  brokerAsLeader: (leader: Value) => `broker ${leader} as leader`,
  recordRegisters: (offset: Value, leader: Value, epoch: Value, isr: Value) =>
    `Metadata record ${offset} specifies ${leader} in epoch ${epoch}, with the ISR ${isr}.`,
  recordRegistered: (offset: Value, leader: Value, epoch: Value, isr: Value) =>
    `Metadata record ${offset} specified ${leader} in epoch ${epoch}, with the ISR ${isr}.`,
  message: (
    kind: Value,
    ends: { readonly from: Value; readonly to: Value },
    label: Value,
    when: Value,
  ) => `${kind} from ${ends.from} to ${ends.to}: ${label}; ${when}.`,
  behindLost: (message: Value) =>
    `it will not be delivered because message ${message} was lost earlier on the same connection`,
  behindEarlier: (message: Value) =>
    `it can arrive only after message ${message}, which is ahead on the same connection`,
  waitedForEarlier: (time: Value) =>
    `It waited ${time} for an earlier message on the same connection.`,
  isHeld: 'it is being held',
  receiverPaused: 'it will be delivered when the paused receiver resumes',
  receiverDown: 'it will be lost because the receiver is down',
  arrives: (until: Value) => `it arrives ${until}`,
  hasArrived: (sent: Value, end: Value) => `it was sent at ${sent} and arrived at ${end}`,
  wasLost: (sent: Value, end: Value) => `it was sent at ${sent} and lost at ${end}`,
  waitedAtPaused: (time: Value, receiver: Value) =>
    `It waited ${time} because ${receiver} was paused.`,
  waitedAtLink: (time: Value) => `It waited ${time} because the link was holding messages.`,
  betweenFrames:
    'It travelled between two frames, so it has no menu. To stop it, disconnect its sender beforehand.',
  wasHeldUntil: (until: Value) => `It was held manually until ${until}.`,
  arrivalFrame: (frame: Value, sentence: Value) => `It arrives in frame ${frame}: ${sentence}`,
  range: (first: Value, last: Value) => `${first} to ${last}`,
  proposedMember: (broker: Value, epoch: Value) => `${broker} (broker epoch ${epoch})`,
  notKnown: 'unknown',
  appendedIn: (epoch: Value) => `It was appended by the leader of epoch ${epoch}.`,
  leaderDecides:
    'The partition has no leader. The next leader’s log determines which records survive.',
  ownHighWatermark: (broker: Value, highWatermark: Value) =>
    `Broker ${broker}’s own high watermark is ${highWatermark}.`,
  leader: (leader: Value) => `the leader (broker ${leader})`,
  noRecordThere: (value: Value, at: Place, whose: Value) =>
    `Record ${value} at offset ${at.offset} on broker ${at.broker} is missing from ${whose}. It will be truncated when a fetch reveals the divergence.`,
  otherRecordThere: (value: Value, at: Place, whose: Value, epoch: Value) =>
    `Record ${value} at offset ${at.offset} on broker ${at.broker} conflicts with a record from epoch ${epoch} on ${whose}. It will be truncated when a fetch reveals the divergence.`,
  committed: (value: Value, at: Place, whose: Value, highWatermark: Value) =>
    `Record ${value} at offset ${at.offset} on broker ${at.broker} is committed. The high watermark on ${whose} is ${highWatermark}.`,
  notCommitted: (value: Value, at: Place, whose: Value, highWatermark: Value) =>
    `Record ${value} at offset ${at.offset} on broker ${at.broker} is not committed. The high watermark on ${whose} is ${highWatermark}.`,
  waitsForEnd: (target: Value, highWatermark: Value) =>
    `The request is waiting for the high watermark to advance from ${highWatermark} to ${target}, the end of its batch.`,
  endReached: (target: Value) =>
    `The high watermark has reached ${target}, the end of the batch, so the request can complete.`,
  isDeposed: (broker: Value) =>
    `Broker ${broker} does not know that it is no longer the leader. When it finds out, the request fails with NOT_LEADER_OR_FOLLOWER.`,
  timesOut: (until: Value) =>
    `The request fails with REQUEST_TIMED_OUT ${until}, but the record stays in the log.`,
  requestInFlight: (from: Value, to: Value, when: Value) =>
    `The request is in flight from ${from} to ${to}; ${when}.`,
  responseInFlight: (from: Value, to: Value, when: Value) =>
    `The response is in flight from ${from} to ${to}; ${when}.`,
  theClient: 'the client',
  heldThere: 'it is held until the link is restored',
  fetchWaits: (follower: Value, offset: Value, broker: Value, until: Value) =>
    `Broker ${follower}’s fetch from offset ${offset} is waiting for records on broker ${broker}. If none arrive, the leader responds ${until}.`,
  fetchCompletedBy:
    'A new record, a divergence or a leader change completes the fetch immediately. A new high watermark alone does not.',
  beforeRun: 'before the run started',
  logDirOffline: 'marked with an offline log directory',
});

/** Where a record stands. */
interface Place {
  readonly offset: Value;
  readonly broker: Value;
}
