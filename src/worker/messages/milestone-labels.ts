import { messages, type Value } from '#i18n/messages';

/** Clauses that say what a part of a goal asks for. */
export const milestoneLabels = messages('milestone-labels', {
  shutDown: (broker: Value) => `broker ${broker} is shut down`,
  lag: (broker: Value, records: Value) =>
    `broker ${broker} is at least ${records} ${records === 1 ? 'record' : 'records'} behind`,
  outOfSync: (broker: Value) => `broker ${broker} is out of the ISR, and its process is up`,
  removedByLeader: (broker: Value) => `the leader removes broker ${broker} from the ISR`,
  inSync: (broker: Value) => `broker ${broker} is in the ISR`,
  writeWaits: 'an acks=all record is waiting',
  isrSize: (members: Value) =>
    `the ISR has at least ${members} ${members === 1 ? 'member' : 'members'}`,
  deposed: (broker: Value) => `broker ${broker} is deposed, and does not know it`,
  highWatermarkAdvances: 'the high watermark advances',
  writeAcknowledged: 'a write is acknowledged',
  writeFails: 'a write fails',
  logTruncated: 'a replica truncates its log',
  newLeader: 'a broker becomes the leader',
  isrChangeProposed: 'the leader proposes an ISR change',
  isrChanges: 'the ISR changes',
  partitionChanges: 'the controller changes the partition’s state',
  otherEvent: 'what the task describes happens',
  noLeader: 'there is no leader',
  leads: (broker: Value) => `broker ${broker} is the leader`,
  isr: (brokers: Value) => `the ISR is {${brokers}}`,
  replicas: (brokers: Value) => `the replicas are {${brokers}}`,
  throttled: 'a throttle is set',
  unthrottled: 'no throttle is set',
  highWatermark: (offset: Value) => `the high watermark is ${offset}`,
  count: (counted: Value, count: Value) => `the number of ${counted} is ${count}`,
  asInTask: (clause: Value) => `${clause}, as the task describes`,
  otherState: 'the cluster is in the state that the task describes',
  logEndOffset: (broker: Value, offset: Value) => `broker ${broker}’s log end offset is ${offset}`,
  both: (one: Value, other: Value) => `${one}; ${other}`,
});
