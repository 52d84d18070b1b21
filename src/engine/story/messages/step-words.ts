import { messages, type Value } from '#i18n/messages';

/** The headlines of steps, and the sentences that say why. `who` names `count` brokers, and an `obstacle` is a clause of Why not. */
export const stepWords = messages('step-words', {
  inPartition: (partition: Value, sentence: Value) => `${partition}: ${sentence}`,
  repeats: (count: number) => `This happens ${count === 2 ? 'twice' : `${count} times`}.`,
  requestsFail: (count: number) => `In all, ${count} requests fail in this way.`,
  recordsFail: (count: number) => `In all, ${count} records fail in this way.`,

  // The high watermark.
  commits: (records: Value, count: number, watermark: Value) =>
    `${records} ${count === 1 ? 'is' : 'are'} committed, and the high watermark advances to ${watermark}.`,
  advancesAgain: (watermark: Value) => `The high watermark advances again, to ${watermark}.`,
  isrHas: (isr: Value, records: Value) => `Every replica in the ISR ${isr} now has ${records}.`,
  leaderAloneHas: (leader: Value, records: Value) =>
    `Broker ${leader} is the only member of the ISR, so its own copy of ${records} is enough.`,
  consumersMayRead: 'Consumers can only read committed records.',
  stalls: (watermark: Value, record: Value) =>
    `The high watermark stalls at ${watermark}, so ${record} is not committed.`,
  stallsBehind: (watermark: Value) =>
    `The high watermark stalls at ${watermark}, below that of an earlier leader.`,
  waitsForJoiner: 'The leader also waits for a follower that is about to join the ISR.',
  waitsFor: (who: Value) => `The leader waits for ${who}, which are in the ISR.`,
  acknowledgedAnyway: 'With acks=1, the leader acknowledges records all the same.',
  needsWholeIsr: 'The leader waits until every follower in the ISR has fetched past it.',

  // The ISR.
  proposesShrink: (leader: Value, who: Value) =>
    `Broker ${leader} asks the controller to remove ${who} from the ISR.`,
  proposesExpansion: (leader: Value, who: Value) =>
    `Broker ${leader} asks the controller to add ${who} to the ISR.`,
  proposerDeposed: (broker: Value) => `Broker ${broker} still thinks that it leads.`,
  onlyControllerDecides: 'Only the controller can change the ISR.',
  shrinks: (who: Value, count: number, isr: Value) =>
    `${who} ${count === 1 ? 'leaves' : 'leave'} the ISR, which shrinks to ${isr}.`,
  expands: (who: Value, count: number, isr: Value) =>
    `${who} ${count === 1 ? 'joins' : 'join'} the ISR, which expands to ${isr}.`,
  isrNow: (isr: Value) => `The ISR is now ${isr}.`,
  isrEmpty: 'The ISR is now empty.',
  lagged: (broker: Value, limit: Value) =>
    `Broker ${broker} had not caught up within the limit of ${limit}.`,
  laggedInView: (broker: Value, limit: Value) =>
    `In its view, broker ${broker} had not caught up within the limit of ${limit}.`,
  laggedBecause: (broker: Value, limit: Value, obstacle: Value) =>
    `Broker ${broker} had not caught up within the limit of ${limit}, because ${obstacle}.`,
  caughtUp: (who: Value, count: number) =>
    `${who} ${count === 1 ? 'has' : 'have'} caught up with the high watermark.`,
  proposalAccepted: 'The leader asked for this change, and the controller accepted it.',
  belowMinIsr: (min: Value) => `The ISR is now below min.insync.replicas=${min}.`,
  replicasNow: (who: Value) => `The partition’s replicas are now on ${who}.`,

  // Why the controller acts.
  sessionExpired: (broker: Value, timeout: Value) =>
    `The controller got no heartbeat from broker ${broker} for ${timeout}, and fenced that broker.`,
  sessionExpiredBecause: (broker: Value, timeout: Value, obstacle: Value) =>
    `The controller got no heartbeat from broker ${broker} for ${timeout}, because ${obstacle}.`,
  earlierObstacle: (obstacle: Value) => `The cause was an earlier problem: ${obstacle}.`,
  unfenced: (broker: Value) => `Broker ${broker} is sending heartbeats again.`,
  shutdown: (broker: Value) => `Broker ${broker} is shutting down.`,
  registered: (broker: Value) => `Broker ${broker} has restarted.`,
  unregistered: (broker: Value) => `An operator has unregistered broker ${broker}.`,
  logDirOffline: (broker: Value) => `Broker ${broker} has reported that its replica is offline.`,
  reassignment: 'A reassignment changes the replicas.',

  // Leadership.
  elected: (leader: Value, epoch: Value) => `Broker ${leader} is elected leader in epoch ${epoch}.`,
  electedUnclean: (leader: Value, epoch: Value) =>
    `Broker ${leader} becomes the leader in epoch ${epoch}, by an unclean election.`,
  electedWhileDown: (leader: Value, epoch: Value) =>
    `Broker ${leader} is elected leader in epoch ${epoch}, although that broker is down.`,
  notNoticed: (broker: Value) => `The controller does not know yet that broker ${broker} is down.`,
  fromIsr: 'The new leader comes from the ISR.',
  fromElr:
    'The new leader is an eligible leader replica (ELR): it left the ISR with every committed record.',
  preferred: 'It is the preferred leader, and is in the ISR.',
  lastKnown: 'It is the last known leader, which is not guaranteed to be safe.',
  unclean: 'No safe replica was available, so committed records can be lost.',
  incomplete: (leader: Value) =>
    `Broker ${leader} wins a clean election, although its log lacks committed records.`,
  promoted: 'In MiniKafka, a command chooses the leader from the ISR.',
  losesLeader: 'The partition loses its leader.',
  noSafeReplica: 'No replica can be elected safely.',
  twoLeaders: (who: Value, count: number, leader: Value) =>
    `${who} still ${count === 1 ? 'thinks that it leads' : 'think that they lead'}, although broker ${leader} is now the leader.`,
  unawareBecause: (broker: Value, obstacle: Value) =>
    `Broker ${broker} has not heard of the election, because ${obstacle}.`,
  unaware: (broker: Value) => `Broker ${broker} has not heard of the election yet.`,
  stepsDown: (broker: Value) => `Broker ${broker} steps down as leader.`,
  learnsOfEpoch: (epoch: Value) =>
    `A metadata update from the controller has told it of leader epoch ${epoch}.`,

  // Rejections.
  fenced: (receiver: Value, request: Value) =>
    `${receiver} rejects ${request}, which has an old leader epoch.`,
  fencedAll: (receiver: Value, count: number) =>
    `${receiver} rejects the fetches of ${count} followers, which have an old leader epoch.`,
  fetchOf: (broker: Value) => `broker ${broker}’s fetch`,
  proposalOf: (broker: Value) => `broker ${broker}’s ISR change`,
  consumerRequest: 'the consumer’s fetch',
  clientRequest: 'a client’s request',
  writeOf: (records: Value) => `the write of ${records}`,
  epochsDiffer: (old: Value, current: Value) =>
    `The request has epoch ${old} and the receiver has epoch ${current}, so the response is FENCED_LEADER_EPOCH.`,
  senderUnaware: (who: Value, leader: Value) =>
    `${who} had not heard that broker ${leader} is now the leader.`,
  senderUnawareOfEpoch: (who: Value) => `${who} had not heard of the new leader epoch.`,
  consumer: 'The consumer',
  client: 'The client',
  rejectsWrite: (broker: Value, record: Value, error: Value) =>
    `Broker ${broker} rejects the write of ${record} with ${error}.`,
  timesOut: (record: Value, broker: Value) =>
    `The write of ${record} to broker ${broker} times out.`,
  tooFewInSync: (size: Value, min: Value) =>
    `Its ISR has ${size} ${size === 1 ? 'member' : 'members'}, and min.insync.replicas is ${min}.`,
  retries: 'The producer will retry.',
  commandSkipped: 'That command cannot run.',
  errorIs: (error: Value) => `The error is ${error}.`,
  didNotLeadYet: (broker: Value) =>
    `Broker ${broker} was not acting as the leader when the request arrived.`,
  leaderIs: (leader: Value) => `The leader is broker ${leader}.`,

  // Records.
  truncates: (broker: Value, records: Value) =>
    `Broker ${broker} truncates ${records} from its log.`,
  truncatedByFault: (broker: Value, records: Value) =>
    `Broker ${broker}’s log is truncated, and loses ${records}.`,
  records: (count: Value) => `${count} records`,
  newRecords: (count: Value) => `the ${count} records that were waiting`,
  differsFrom: (offset: Value, leader: Value) =>
    `From offset ${offset} on, its log did not match that of broker ${leader}, which it has to follow.`,
  divergesFrom: (offset: Value, leader: Value) =>
    `The leader epochs show that its log diverges from broker ${leader}’s at offset ${offset}.`,
  notOnDisk: (offset: Value) => `Its disk has kept nothing from offset ${offset} on.`,
  nothingLost: 'No acknowledged record is lost.',
  lost: (record: Value, others: number) =>
    others === 0
      ? `${record} was acknowledged, but is now lost.`
      : `${others + 1} acknowledged records are lost, starting with ${record}.`,
  sentAndLost: (record: Value, others: number) =>
    others === 0
      ? `${record} was counted as written, but is now lost.`
      : `${others + 1} records that counted as written are lost, starting with ${record}.`,
  lostBecause: (record: Value, setting: Value, fault: Value) =>
    `${record} was lost, because ${setting}, and then ${fault}.`,
  lostWhileCutOff: (record: Value, setting: Value, broker: Value, leader: Value) =>
    `${record} was lost, because ${setting} while broker ${broker} was disconnected from the controller, which then elected broker ${leader}.`,
  lostByDeposed: (record: Value, broker: Value, acks: Value, leader: Value) =>
    `${record} was lost, because acks=${acks} let broker ${broker} accept it alone, after broker ${leader} had become the leader.`,
  neverStored: (record: Value) =>
    `${record} was lost, because acks=0 counted it as written without a response, and no leader ever stored it.`,
  byAcksZero: 'acks=0 counted it as written without a response',
  byAcksOne: 'acks=1 acknowledged it without waiting for any follower',
  byMinIsr: (min: Value, who: Value) => `min.insync.replicas=${min} accepted copies only on ${who}`,
  byCopies: (who: Value) => `only ${who} had it`,
  byAll: 'every replica had a copy',
  crashed: (broker: Value) => `broker ${broker} crashed`,
  wasPaused: (broker: Value) => `broker ${broker} was paused`,
  stopped: (broker: Value) => `broker ${broker} shut down`,
  wasCutOff: (broker: Value) => `broker ${broker} was disconnected from the controller`,
  lostDisk: (broker: Value) => `broker ${broker}’s disk failed`,
  lostItsCopy: (broker: Value) => `broker ${broker} lost its copy and led without it`,
  truncatedItsCopy: (broker: Value) => `broker ${broker} truncated its copy and led without it`,
  wonUnclean: (broker: Value) => `broker ${broker} won an unclean election without it`,
  ledWithout: (broker: Value) => `broker ${broker} became the leader without it`,
  notIdempotent:
    'The producer retried without idempotence, so the leader appended the retry as a new record.',
  retryOvertaken:
    'Without idempotence, the leader appends retries in the order in which they arrive.',
  sequenceUnknown:
    'The producer retried, and the leader had no batch with that producer epoch and sequence number.',

  // What a fault or its repair means for the partition.
  controllerAway: 'Without the controller, neither the leader nor the ISR can change.',
  sessionsLapsed:
    'It has read no heartbeats meanwhile, so even the sessions of healthy brokers have expired.',
  staysLeader: (broker: Value, timeout: Value) =>
    `Broker ${broker} stays the leader until the controller has missed its heartbeats for ${timeout}.`,
  staysInIsr: (who: Value, count: number) =>
    `${who} ${count === 1 ? 'is' : 'are'} still in the ISR, so the high watermark has to wait for ${count === 1 ? 'it' : 'them'}.`,
  willBeFenced: (broker: Value, timeout: Value) =>
    `The controller fences broker ${broker} once it has had no heartbeat for ${timeout}.`,
  mustCatchUp: (broker: Value) =>
    `Broker ${broker} can join the ISR once its log matches the leader’s.`,
  outsideIsr: (broker: Value) => `Broker ${broker} is not in the ISR.`,
  handsOver:
    'The controller first moves any leadership away from that broker, and takes it out of the ISR.',

  // Several partitions.
  electionIn: (partitions: Value) => `A new leader is elected in ${partitions}.`,
  leaderlessIn: (partitions: Value) => `No leader can be elected for ${partitions}.`,
  shrinkIn: (partitions: Value) => `The ISR shrinks in ${partitions}.`,
  expandIn: (partitions: Value) => `The ISR expands in ${partitions}.`,
  proposalIn: (partitions: Value) => `An ISR change is proposed for ${partitions}.`,
  stallIn: (partitions: Value) => `The high watermark stalls in ${partitions}.`,
  advanceIn: (partitions: Value) => `The high watermark advances again in ${partitions}.`,
  truncationIn: (partitions: Value) => `A log is truncated in ${partitions}.`,
  lossIn: (partitions: Value) => `Records are lost in ${partitions}.`,
  twoLeadersIn: (partitions: Value) => `Two brokers think that they lead ${partitions}.`,
  reassignmentIn: (partitions: Value) => `The replicas of ${partitions} change.`,
  alsoIn: (partitions: Value) => `The same happens in ${partitions}.`,
});
