import { messages, type Value } from '#i18n/messages';

/** The steps of a debrief that are not a caption of the model, and how to recover. */
export const debriefSteps = messages('debrief-steps', {
  operatorAsks: (command: Value) => `An operator gives a command: ${command}`,
  writesWait: (time: Value, obstacle: Value) => `Writes wait ${time}, because ${obstacle}.`,
  consumerWaits: (time: Value, obstacle: Value) =>
    `The consumer gets nothing for ${time}, because ${obstacle}.`,
  elected: (broker: Value) => `Broker ${broker} becomes the leader.`,
  replacesFenced: (broker: Value, old: Value) =>
    `Broker ${broker} becomes the leader, because broker ${old}’s session has expired.`,
  electedPreferred: (broker: Value) =>
    `Broker ${broker} becomes the leader in a preferred leader election.`,
  electedUnclean: (broker: Value) => `Broker ${broker} becomes the leader in an unclean election.`,
  electedLastKnown: (broker: Value) =>
    `Broker ${broker} is elected as the last known leader, which is not guaranteed to be safe.`,
  electedWhileDown: (broker: Value) =>
    `The controller elects broker ${broker}, although that broker is down.`,
  electedIncomplete: (broker: Value) =>
    `Broker ${broker} wins a clean election, although its log lacks committed records.`,
  losesLeader: 'The partition loses its leader.',
  joins: (brokers: Value, count: number) => `${brokers} ${count === 1 ? 'joins' : 'join'} the ISR.`,
  leaves: (brokers: Value, count: number) =>
    `${brokers} ${count === 1 ? 'leaves' : 'leave'} the ISR.`,
  sessionExpires: (broker: Value) =>
    `Broker ${broker}’s session expires, so it is fenced and leaves the ISR.`,
  lagsTooLong: (broker: Value) =>
    `Broker ${broker} has not caught up within replica.lag.time.max.ms, so it leaves the ISR.`,
  earlierObstacle: (obstacle: Value) => `The main obstacle until then: ${obstacle}.`,
  countedAsWritten: (record: Value) =>
    `The producer counts ${record} as written without a response, because acks=0.`,
  neverArrives: (record: Value) => `No broker ever receives ${record}.`,
  acknowledgedAtOnce: (broker: Value, record: Value) =>
    `Broker ${broker} acknowledges ${record} without waiting for any follower, because acks=1.`,
  acknowledgedByAll: (record: Value) =>
    `Record ${record} is acknowledged once every replica has it.`,
  acknowledgedByIsr: (record: Value, holders: Value, min: Value) =>
    `Record ${record} is acknowledged with copies only on ${holders}, which min.insync.replicas=${min} allows.`,
  acknowledgedWithCopies: (record: Value, holders: Value) =>
    `Record ${record} is acknowledged with copies only on ${holders}.`,
  overtakes: (later: Value, record: Value) =>
    `Record ${later} is acknowledged while the earlier ${record} has no response on the same connection.`,
  appendedAgain: (broker: Value, record: Value) =>
    `Broker ${broker} appends ${record} again, because the producer is not idempotent.`,
  appendedLate: (broker: Value, record: Value) =>
    `Broker ${broker} appends ${record} after a later record, because the producer is not idempotent.`,
  appendedAsNew: (broker: Value, record: Value) =>
    `Broker ${broker} appends ${record}, because it has no batch with that producer epoch and sequence number.`,
  // What one of several causes added.
  isNeeded: 'Without it, this would not happen.',
  lengthens: (time: Value) => `Without it, the wait would be ${time}.`,
  affectsMore: 'Without it, fewer records would be affected.',
  waitAlone: (time: Value) => `By itself, it would cause a wait of ${time}.`,
  harmsAlone: 'By itself, it would affect records too.',
  isMasked: 'It would have mattered if another cause had not happened.',
  // Recovery.
  endsAlone: (time: Value) => `It ends by itself in about ${time}.`,
  endsAfter: (time: Value, commands: Value) => `To end it within ${time}: ${commands}`,
  losesRecords: (count: number) =>
    `But ${count} ${count === 1 ? 'record that counts as written is' : 'records that count as written are'} then lost.`,
  electionSaves:
    'Such an election can lose records, but here it saves some that would be lost without it.',
  checkReplicas: 'Check first whether any replica still has what would be lost.',
  othersWait: (partitions: Value) => `Afterwards, writes still wait in ${partitions}.`,
  waitFor: (time: Value) => `Wait for ${time}.`,
  outlasts: (time: Value) => `Waiting for another ${time} does not help.`,
  nextMove: (remedy: Value) => `As a first step, ${remedy}.`,
});
