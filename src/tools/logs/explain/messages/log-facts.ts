import { messages } from '#i18n/messages';

/** What real logs say about a partition beside its states. */
export const logFacts = messages('log-facts', {
  proposesRemoval: (leader: number, brokers: string) =>
    `Broker ${leader} proposes to remove ${brokers} from the ISR.`,
  proposesAddition: (leader: number, brokers: string) =>
    `Broker ${leader} proposes to add ${brokers} to the ISR.`,
  outcomeUnknown:
    'Kafka logs this before the attempt, and no line shows that the change was committed.',
  causeCommitNotShown: 'The change was committed, but no line about it is in the input.',
  causeDeposed: (broker: number) =>
    `The change was rejected, for example because broker ${broker} was no longer the leader.`,
  checkCommit:
    'The leader’s state-change.log, or a dump of the metadata log, shows the states that were committed.',
  removalFails: (leader: number, brokers: string) =>
    `Broker ${leader} fails to remove ${brokers} from the ISR.`,
  additionFails: (leader: number, brokers: string) =>
    `Broker ${leader} fails to add ${brokers} to the ISR.`,
  changeRejected: (broker: number) => `An ISR change by broker ${broker} is rejected.`,
  changeRejectedWith: (broker: number, error: string) =>
    `An ISR change by broker ${broker} is rejected with ${error}.`,
  outOfDate: (broker: number) =>
    `Broker ${broker} acted on an outdated state of the partition. Typically it had been replaced as the leader without knowing it.`,
  ineligible:
    'The proposed ISR contains a broker that is fenced, is shutting down or has restarted since its last fetch.',
  notAState: 'The ISR in this line is only what the broker asked for.',
  writesRejected: 'Writes with acks=all are rejected with NOT_ENOUGH_REPLICAS.',
  tooFewReplicas: (size: number, minimum: number) =>
    `The ISR has ${size} ${size === 1 ? 'member' : 'members'}, and min.insync.replicas is ${minimum}. The rejected records were not stored.`,
  brokerTruncates: (broker: number, offset: number) =>
    `Broker ${broker} truncates its log to offset ${offset}.`,
  replicaTruncates: (offset: number) => `A replica truncates its log to offset ${offset}.`,
  recordsRemoved: 'Records were removed. The lines do not say whether they had been acknowledged.',
  belowHighWatermark: (offset: number) =>
    `That is below its high watermark of ${offset}, so committed records may be lost.`,
  electionFails: 'The controller fails to elect a leader.',
  noCandidate: 'No replica that this kind of election allows was available.',
  restartPostponed: 'The Strimzi operator postpones a restart.',
  restartOfPostponed: (broker: number) =>
    `The Strimzi operator postpones the restart of broker ${broker}.`,
  restartWouldShrink:
    'The restart would take the ISR below min.insync.replicas. The line shows the ISR before the restart.',
  topicDeleted: 'The topic is deleted.',

  replicas: (brokers: string) => `The replicas are now ${brokers}.`,
  addingReplicas: (brokers: string) => `The list of replicas being added is now ${brokers}.`,
  removingReplicas: (brokers: string) => `The list of replicas being removed is now ${brokers}.`,
  elr: (brokers: string) => `The list of eligible leader replicas is now ${brokers}.`,
  lastKnownElr: (brokers: string) => `The last known ELR is now ${brokers}.`,
  offlineReplicas: (brokers: string) => `The list of offline replicas is now ${brokers}.`,
  empty: 'empty',
  detailsChange: 'A detail of the partition changes.',
  leaderAndIsrStay: 'The leader and the ISR stay as they are.',

  stillActsAsLeader: (broker: number) => `Broker ${broker} still acts as the leader.`,
  deposedRule:
    'Other lines show that it had been replaced by then, so its view of the ISR is not drawn.',
  reportsOldEpoch: (epoch: number) =>
    `A line reports leader epoch ${epoch}, which is already over.`,
  reportsOldState: 'A line reports a state that is already over.',
  lateReport:
    'A slow or restarting broker reports old states late, and clocks can differ. The newer state is drawn.',
  leaderEpochsMissing: (count: number) =>
    `The lines skip ${count} leader ${count === 1 ? 'epoch' : 'epochs'}.`,
  changesMissing: (count: number) =>
    `The lines skip ${count} ${count === 1 ? 'change' : 'changes'} of the partition.`,
  leaderEpochJumps: (from: number, to: number) => `The leader epoch jumps from ${from} to ${to}.`,
  partitionEpochJumps: (from: number, to: number) =>
    `The partition epoch jumps from ${from} to ${to}.`,
  fillTheGap:
    'Add the state-change.log of every replica, or a dump of the metadata log, to see what happened.',
  twoLeadersInEpoch: 'The lines name two leaders for one leader epoch.',
  twoIsrsInPartitionEpoch: 'The lines give two ISRs for one partition epoch.',
  leaderOutsideIsr: 'A line names a leader that is not in the ISR.',
  isrOutsideReplicas: 'A line gives an ISR member that is not a replica.',
  cannotBothBeTrue:
    'Kafka does not commit such a state, so treat the picture around this point with care.',
  causeTwoClusters: 'The lines come from different clusters.',
  causeRecreated: 'The topic was deleted and created again.',
  causeEdited: 'A line was edited, or shows outdated metadata.',
  checkTopicId: 'Compare the topic ids and the origins of these lines.',
});
