import { messages, type Value } from '#i18n/messages';

/** The panel Metrics. */
export const metrics = messages('metrics', {
  unchanged: 'unchanged',
  changedCount: (count: Value) => `${count} changed`,
  show: 'Show',
  allBrokers: 'all brokers',
  brokerFilter: (id: Value) => `broker ${id} and the controller`,
  pin: 'Pin',
  pinMetric: (metric: Value) => `Pin ${metric} to the stage`,
  unpinMetric: (metric: Value) => `Unpin ${metric}`,
  pinHint: (most: Value) => `You can pin up to ${most} of the metrics below to the stage.`,
  pinnedCount: (count: Value, most: Value) => `Pinned to the stage (${count} of ${most}):`,
  tooManyPins: (most: Value) => `The stage has room for ${most} metrics. Unpin one of them first.`,
  caveatsName: 'What these metrics do not show',
  tableCaption: (group: Value) => `${group}: previous value, current value and last change`,
  sourceColumn: 'source',
  metricColumn: 'metric',
  beforeColumn: 'before',
  now: 'now',
  change: 'change',
  since: 'since',
  clock: 'clock',
  start: 'start',
  here: 'here',
  goToLastChange: (frame: Value, metric: Value) =>
    `Go to frame ${frame}, where ${metric} last changed`,
  metricOfOwner: (name: Value, whose: Value) => `${name} of ${whose}`,
  metricOfBroker: (name: string, broker: number) => `${name} of broker ${broker}`,
  controller: 'controller',
  broker: (value: string) => `broker ${value}`,
  brokers: (value: string) => `brokers ${value}`,
  none: 'none',
  changedCell: 'changed',
  isrShrinksHelp:
    'Counts a shrink when the leader handles the controller’s response while the shrink is still pending: once per proposal, however many replicas it removes. It misses changes whose metadata record arrives first, and removals by the controller.',
  isrExpandsHelp:
    'Counts an expansion when the leader handles the controller’s response while the expansion is still pending. It misses changes whose metadata record arrives first.',
  failedIsrUpdatesHelp:
    'Counts failed AlterPartition attempts, including each retry, and ISR changes that were not sent because another was in flight. A response is not counted if the leader has already applied the metadata update for that change.',
  underReplicatedPartitionsHelp:
    'Partitions led by this broker whose committed ISR is smaller than the replica set. A pending expansion does not count yet.',
  underMinIsrPartitionsHelp:
    'Partitions led by this broker whose committed ISR is smaller than min.insync.replicas (capped at the replication factor).',
  atMinIsrPartitionsHelp:
    'Partitions led by this broker whose committed ISR size equals min.insync.replicas (capped at the replication factor).',
  leaderCountHelp:
    'Partitions that this broker thinks it leads. A deposed leader counts a partition until it learns of the change.',
  partitionCountHelp: 'Replicas hosted on this broker, as leader or follower.',
  offlineReplicasHelp:
    'Replicas in offline log directories. A leaderless partition does not count.',
  offlineLogDirsHelp: 'Log directories that this broker has taken offline after an I/O error.',
  reassigningPartitionsHelp: 'Partitions led by this broker that are being reassigned.',
  producerIdCountHelp: 'Producer ids for which the log holds a sequence number.',
  underReplicatedHelp:
    '1 on the leader while the committed ISR is smaller than the replica set, otherwise 0.',
  underMinIsrHelp:
    '1 on the leader while the committed ISR is smaller than min.insync.replicas, otherwise 0.',
  atMinIsrHelp:
    '1 on the leader while the committed ISR size equals min.insync.replicas, otherwise 0.',
  inSyncReplicasCountHelp: 'The size of the committed ISR on the leader, and 0 on followers.',
  replicasCountHelp: 'The number of assigned replicas on the leader, and 0 on followers.',
  lastStableOffsetLagHelp: 'Always 0, because transactions are not modelled.',
  maxLagHelp:
    'The largest lag of this broker’s replica fetchers: the high watermark in the last fetch response minus the local log end offset. It ignores the leader’s log end offset, so it stays small while the high watermark is stuck.',
  failedPartitionsHelp:
    'Partitions that this broker has stopped fetching until a new leader epoch begins, after an error in its fetcher or because its leader epoch was stale.',
  consumerLagHelp:
    'The fetcher’s lag for this partition as of the last successful response, where L is the leader’s id. The MBean exists only after such a response from the current leader.',
  purgatorySizeHelp:
    'Requests waiting in purgatory: acks=all produce requests or long-polling fetches. A real broker may keep counting a completed request until its key is checked again.',
  expiresHelp:
    'Expired requests: produce requests that ended in REQUEST_TIMED_OUT, or long-polling fetches that returned no records (about two per second for each idle follower). Consumer fetches never wait in the model.',
  logStartOffsetHelp: 'The first offset in the log. Retention is not modelled.',
  logEndOffsetHelp:
    'The offset of the next record to be appended (LEO). No MBean reports the high watermark.',
  activeControllerHelp: '1 on the active controller. The model has only one controller.',
  offlinePartitionsHelp: 'Partitions without a leader. No broker counts them in its ISR gauges.',
  preferredReplicaImbalanceHelp:
    'Partitions not led by their preferred replica (the first in the assignment), including leaderless partitions.',
  activeBrokersHelp:
    'Registered brokers that are not fenced, including those in controlled shutdown.',
  fencedBrokersHelp: 'Registered brokers that are fenced.',
  controlledShutdownBrokersHelp:
    'Brokers marked as in controlled shutdown. The mark remains after fencing, until the broker registers again.',
  registrationStateHelp: '10 means fenced, 20 means in controlled shutdown, and 30 means active.',
  timeSinceHeartbeatHelp: 'Milliseconds since the last heartbeat, capped at the session timeout.',
  uncleanElectionsHelp:
    'Elections that set the leader recovery state to RECOVERING: unclean elections and elections of the last known leader.',
  elrElectionsHelp: 'Elections of a leader from the eligible leader replicas (ELR).',
  minikafkaNote: 'MiniKafka reports no metrics. The simulator reads these values from its state.',
  leaderNotActingNote: (leader: Value) =>
    `Broker ${leader} is the elected leader but is not acting as one, so no broker counts the partition in UnderReplicatedPartitions, UnderMinIsrPartitionCount or AtMinIsrPartitionCount. OfflinePartitionsCount does not count it either, because the controller has a leader on record.`,
  leaderlessNote:
    'The partition has no leader, so no broker counts it in UnderReplicatedPartitions, UnderMinIsrPartitionCount or AtMinIsrPartitionCount. The controller counts it in OfflinePartitionsCount.',
  deposedWithoutSuccessorNote: (broker: Value) =>
    `Broker ${broker} still reports metrics as the leader, although the controller has left the partition without one.`,
  deposedLeaderNote: (broker: Value, leader: Value) =>
    `Broker ${broker} still reports metrics as the leader, because it has not learned that broker ${leader} was elected.`,
  pendingIsrChangeNote: (leader: Value, proposedIsr: Value, committedIsr: Value) =>
    `Broker ${leader} has proposed the ISR ${proposedIsr}. Until the controller responds, its gauges use the committed ISR ${committedIsr}.`,
  uncountedIsrChangeNote: (leader: Value) =>
    `Broker ${leader} learns of this ISR change from the metadata log, not from an AlterPartition response, so neither IsrShrinksPerSec nor IsrExpandsPerSec counts it.`,
  removedByControllerNote: (brokers: Value) =>
    `The controller itself removed ${brokers} from the ISR, and no meter counts that.`,
  brokerSubject: (brokerId: number) => `Broker ${brokerId}`,
  controllerSubject: 'The controller',
  pausedNote: (node: Value) =>
    `${node} is paused and cannot be queried. These are the values it holds in memory.`,
  downNote: (node: Value) => `${node} is down and reports no metrics.`,
  noChangeInFrame: 'No metric changed in this frame.',
  modelChangesLabel: 'No MBean changed in this frame, but these model values did:',
  noChangeInStep: 'No metric changed in this step.',
  stepChangesLabel: (frame: Value) => `Changed in this step (since frame ${frame}):`,
  frameChangesLabel: 'Changed in this frame:',
  newsSeparator: '; ',
  newsEnd: '.',
  moreChanges: (count: Value) => `; and ${count} more.`,
  metersNote:
    'Meters (…PerSec) show the total count since the process started, and reset to 0 on restart. “none” means that no process currently reports the metric.',
});
