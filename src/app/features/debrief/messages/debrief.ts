import { messages, type Value } from '../../../../i18n/messages';

/** What became of some records, and the chain of causes. “It” is the record of the headline. */
export const debrief = messages('debrief', {
  region: 'Debrief',
  causesName: 'Causes, each leading to its moment',
  keepPlaying: 'Keep playing',
  earlier: 'Previous case',
  compareWith: (setting: Value) => `Compare with ${setting}`,
  checking: 'Trying other settings…',
  lostRemedy: (setting: Value) => `With ${setting}, the same faults lose nothing.`,
  duplicatedRemedy: (setting: Value) => `With ${setting}, the same faults duplicate nothing.`,
  reorderedRemedy: (setting: Value) => `With ${setting}, the same faults reorder nothing.`,
  failedRemedy: (setting: Value) => `With ${setting}, the same faults fail no write.`,
  outagesRemedy: (setting: Value) => `With ${setting}, the same faults cause no pause.`,
  partialRemedy: (setting: Value) =>
    `With ${setting}, this does not happen here, but it still happens earlier in the run.`,
  partialRemedyIn: (setting: Value, partitions: Value) =>
    `With ${setting}, this does not happen here, but it still happens earlier in ${partitions}.`,
  shortens: (setting: Value, shorter: Value, longer: Value) =>
    `With ${setting}, writes pause for ${shorter} instead of ${longer} in the rest of the run.`,
  endsPause: (setting: Value) => `With ${setting}, this fault adds nothing to the pause.`,
  stepsOf: (partition: Value) => `For example, in ${partition}:`,
  lessSafe: 'Other faults can then lose records.',
  lessAvailable: 'Writes wait longer or fail instead.',
  // Outcomes.
  lostInAll: (count: Value) => `In all, ${count} records were lost.`,
  acknowledgedInAll: (count: Value) => `In all, ${count} records were written.`,
  failedInAll: (count: Value) => `In all, ${count} writes failed.`,
  duplicatedInAll: (count: Value) => `In all, there are ${count} duplicates.`,
  reorderedInAll: (count: Value) => `In all, ${count} records are out of order.`,
  lost: (record: Value) => `${record} was acknowledged and then lost.`,
  sentAndLost: (record: Value) => `${record} was counted as written and then lost.`,
  sent: (record: Value) => `${record} was counted as written.`,
  acknowledged: (record: Value) => `${record} was acknowledged.`,
  failed: (record: Value) => `The write of ${record} failed.`,
  duplicated: (record: Value) => `${record} is in the log twice.`,
  reordered: (record: Value) => `${record} is out of order in the log.`,
  paused: (time: Value) => `Writes paused for ${time}.`,
  pausedOften: (count: Value, time: Value) => `Writes paused ${count} times, for ${time} in all.`,
  stillPaused: (time: Value) => `Writes have been waiting for ${time}.`,
  nothingLost: 'No record was lost in that time.',
  harmless: 'This experiment lost no record, and no write waited longer than 1 s.',
  // Faults, as clauses.
  crash: (node: Value) => `${node} crashed`,
  pause: (node: Value) => `${node} was paused`,
  shutdown: (node: Value) => `${node} began a controlled shutdown`,
  diskLoss: (node: Value) => `${node} went down and lost its disk`,
  diskFull: (broker: Value) => `broker ${broker} found its disk full`,
  diskFailed: (broker: Value) => `broker ${broker} found that its disk had failed`,
  halt: (error: Value) => `${error}, and halted without a controlled shutdown`,
  logDirOffline: (error: Value) => `${error}, took that log directory offline and kept running`,
  slowDisk: (broker: Value, time: Value) =>
    `broker ${broker}’s disk began to delay replication by ${time} for each fetch`,
  fetcherFailure: (node: Value) => `${node}’s fetcher marked the partition as failed`,
  isolation: (node: Value) => `${node} was isolated from the cluster`,
  disconnection: (from: Value, to: Value) => `${from} was disconnected from ${to}`,
  hold: (from: Value, to: Value) => `the link from ${from} to ${to} began to hold messages`,
  message: (from: Value, to: Value) => `a message from ${from} to ${to} was dropped or delayed`,
  delay: (from: Value, to: Value, time: Value) =>
    `messages from ${from} to ${to} began to take ${time}`,
  zoneFailure: (zone: Value) => `zone ${zone} went down`,
  zonePartition: (zone: Value) => `zone ${zone} was disconnected from the others`,
  quorumLoss: 'the controller lost its quorum',
  setting: (name: Value, value: Value) => `the topic’s ${name} was raised to ${value}`,
  beforeAnyFetch: (fault: Value) => `${fault} before any follower had fetched it.`,
  beforeFetchOf: (fault: Value, broker: Value) =>
    `${fault} before broker ${broker} had fetched it.`,
  soNoFetch: (fault: Value) => `${fault}, so no follower could fetch the record.`,
  soNoFetchOf: (fault: Value, broker: Value) =>
    `${fault}, so broker ${broker} could not fetch the record.`,
  // Causes.
  it: 'it',
  theRecord: 'the record',
  appended: (broker: Value, offset: Value) => `Broker ${broker} appended it at offset ${offset}.`,
  fetchedLast: (broker: Value) => `Broker ${broker} was the last follower to fetch it.`,
  fetchedOutside: (broker: Value) =>
    `The write still waited for broker ${broker}, which had been in the ISR at the append.`,
  sentOnly: (record: Value) =>
    `The producer counted ${record} as written without a response, because acks=0.`,
  acknowledgedAtOnce: (broker: Value, record: Value) =>
    `Broker ${broker} acknowledged ${record} at once, because acks=1.`,
  acknowledgedByAll: (broker: Value, record: Value) =>
    `Broker ${broker} acknowledged ${record} once every replica had it.`,
  acknowledgedByIsr: (record: Value, holders: Value, min: Value) =>
    `Only ${holders} had ${record} when it was acknowledged, which min.insync.replicas=${min} allows.`,
  neverStored: 'No broker ever stored it.',
  rejectedByFollower: (broker: Value) =>
    `Broker ${broker} was not the leader and rejected it, but with acks=0 the producer gets no error.`,
  rejectedUnseen: (broker: Value, error: Value) =>
    `Broker ${broker} rejected it with ${error}, but with acks=0 the producer gets no error.`,
  diskGone: (brokers: Value, count: Value) =>
    `${brokers} lost ${count === 1 ? 'its disk' : 'their disks'}.`,
  unflushedGone: (brokers: Value) => `${brokers} went down before flushing it to disk.`,
  truncatedGone: (brokers: Value) => `${brokers} later truncated it, to match the new leader.`,
  cleanWithout: (broker: Value) => `Broker ${broker} became the leader without it.`,
  uncleanWithout: (broker: Value) =>
    `Broker ${broker} became the leader without it, in an unclean election.`,
  lastKnownWithout: (broker: Value) =>
    `Broker ${broker} no longer had it, but was elected as the last known leader.`,
  cleanElection: (broker: Value) => `Broker ${broker} became the leader.`,
  uncleanElection: (broker: Value) => `Broker ${broker} became the leader in an unclean election.`,
  lastKnownElection: (broker: Value) => `Broker ${broker} was elected as the last known leader.`,
  handoverElection: (broker: Value) =>
    `The controller moved the leadership to broker ${broker} before the shutdown was complete.`,
  electedAfterSession: (time: Value, broker: Value) =>
    `The controller waited ${time} from the leader’s last heartbeat, then elected broker ${broker}, which was in sync.`,
  leaderless:
    'No replica that was known to have every committed record was available, so the partition had no leader.',
  lagShrink: (brokers: Value) => `${brokers} lagged for too long, and left the ISR.`,
  lagTimeShrink: (brokers: Value) =>
    `The leader removed ${brokers} from the ISR only after replica.lag.time.max.ms.`,
  slowLeaderShrink: (brokers: Value) =>
    `The leader removed ${brokers} from the ISR, although its own disk had caused the lag.`,
  logDirShrink: (brokers: Value) =>
    `The controller removed ${brokers} from the ISR at once, but did not fence the broker.`,
  slowAppend: (broker: Value) =>
    `Broker ${broker} could not fetch again until its append had finished, and acks=all writes waited for it.`,
  slowRead: (broker: Value) =>
    `Broker ${broker} stayed the leader, but its slow reads held up its followers, and that counted as their lag.`,
  sessionShrink: (brokers: Value) =>
    `The controller removed ${brokers} from the ISR when the heartbeats had stopped.`,
  otherShrink: (brokers: Value) => `${brokers} left the ISR.`,
  belowMinIsr: (brokers: Value, min: Value) =>
    `Without ${brokers}, the ISR fell below min.insync.replicas=${min}.`,
  isrGrew: (brokers: Value) => `${brokers} caught up and rejoined the ISR.`,
  awaitedOutside: (broker: Value) =>
    `Writes waited for broker ${broker} even outside the ISR, because it was not fenced. Such a wait lasts for replica.lag.time.max.ms, and then until the next write or retry reaches the leader.`,
  heldBack: (broker: Value) =>
    `Broker ${broker} was still in the ISR, so each acks=all write waited for it.`,
  unaware: (broker: Value, time: Value) =>
    `For ${time}, broker ${broker} still thought that it led, so it did not send the producer elsewhere.`,
  isrGrewFirst: (brokers: Value) =>
    `${brokers} caught up and rejoined the ISR before the next broker stopped.`,
  timedOut: (broker: Value) =>
    `The producer went on waiting for broker ${broker}, until its request timed out.`,
  blocked: (partition: Value, broker: Value) =>
    `The writes waited behind a request for ${partition}, because broker ${broker} handles a connection’s requests one at a time.`,
  retried: (error: Value) =>
    `The producer got ${error} instead of an acknowledgement, and retried.`,
  appendedAgain: (broker: Value) =>
    `Broker ${broker} appended it again, because the producer is not idempotent.`,
  appendedLate: (broker: Value) =>
    `Broker ${broker} appended it after a later record, because the producer is not idempotent.`,
  retryUnrecognized: (broker: Value) =>
    `Broker ${broker} did not recognize the retry, and appended it.`,
  resumed: (broker: Value, value: Value) =>
    `Broker ${broker} acknowledged ${value}, and writes went on.`,
  resumedSending: (broker: Value, value: Value) =>
    `The producer sent ${value} to broker ${broker}. With acks=0, that counts as written.`,
  undeliveredRetry: (broker: Value, value: Value) =>
    `The producer retried ${value} until broker ${broker} acknowledged it.`,
  uncommittedRetry: (broker: Value, value: Value) =>
    `With acks=all, ${value} had not been acknowledged, so the producer retried it at broker ${broker}.`,
  gaveUp: (error: Value) => `The producer ran out of time, and reported ${error}.`,
  rejected: (error: Value) => `The request ended with ${error}.`,
  abandoned: 'The connection broke before there was a response.',
  noPauseHere: (setting: Value) => `With ${setting}, this partition does not pause.`,
  stillPausedIn: (partition: Value, time: Value) =>
    `Writes to ${partition} still pause for ${time}.`,
  isrGrewAfterRepair: (brokers: Value) =>
    `After a repair and a restart, ${brokers} rejoined the ISR.`,
  backlog: (records: Value) =>
    `The disk was still slow, so each write had to wait, and ${records} records had piled up in the producer. A real producer would batch them.`,
  pausedBetweenWrites: (count: Value, total: Value, time: Value) =>
    `Writes paused ${count} times, for ${total} in all. This pause lasted ${time}.`,
  diskRepaired: (broker: Value) => `Broker ${broker}’s disk was repaired.`,
  failedMeanwhile: (count: number) =>
    `${count} ${count === 1 ? 'write' : 'writes'} failed meanwhile.`,
});
