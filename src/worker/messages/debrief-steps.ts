import { messages, type Value } from '#i18n/messages';

/** The steps of a debrief that are not a caption of the model, and how to recover. */
export const debriefSteps = messages('debrief-steps', {
  operatorAsks: (command: Value) => `An operator gives a command: ${command}`,
  writesWait: (time: Value, obstacle: Value) => `Writes wait ${time}, because ${obstacle}.`,
  consumerWaits: (time: Value, obstacle: Value) =>
    `The consumer gets nothing for ${time}, because ${obstacle}.`,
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
  // The mechanism.
  producerMechanism: (obstacle: Value) => `The main reason for the wait: ${obstacle}.`,
  consumerMechanism: (obstacle: Value) =>
    `The main reason why the consumer got nothing: ${obstacle}.`,
  failureMechanism: (record: Value, obstacle: Value) =>
    `The write of ${record} fails, because ${obstacle}.`,
  retryMechanism: (record: Value, obstacle: Value) =>
    `The producer retries ${record} without idempotence, because ${obstacle}.`,
  forgottenMechanism: (record: Value, obstacle: Value) =>
    `The leader no longer knows the sequence number of ${record}, which the producer retries because ${obstacle}.`,
  attemptFails: (error: Value) => `an attempt ends with ${error}`,
  awaitsSession: (timeout: Value) =>
    `the controller elects no other until broker.session.timeout.ms (${timeout}) has passed`,
  both: (one: Value, other: Value) => `${one}, and ${other}`,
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
