import { counted } from '../../../../../i18n/counted';
import { number } from '../../../../../i18n/format';
import { messages } from '../../../../../i18n/messages';

const s = (size: number): string => (size === 1 ? 's' : '');

/** The first clause of a sentence names the partitions. */
const clause = (one: string, many: string) => (count: number, isFirst: boolean) =>
  `${isFirst ? counted(count, 'partition') : number(count)} ${count === 1 ? one : many}`;

/** The episodes of a real cluster. `size` is the number of brokers. */
export const clusterEpisodes = messages('cluster-episodes', {
  fenced: (brokers: string) => `The controller fences ${brokers}`,
  sessionLost: (brokers: string, size: number) => `${brokers} disappear${s(size)} from ZooKeeper`,
  shutdown: (brokers: string, size: number) => `${brokers} shut${s(size)} down`,
  rollingRestart: (brokers: string) => `A rolling restart of ${brokers}`,
  returns: (broker: string) => `${broker} returns`,
  failsAndIsFenced: (brokers: string, size: number) =>
    `${brokers} stop${s(size)} responding and ${size === 1 ? 'is' : 'are'} later fenced`,
  beginToReturn: (brokers: string) => `${brokers} begin to return`,
  startsAgain: (brokers: string, size: number) => `${brokers} start${s(size)} again`,
  returnsAfterRestart: (broker: string) => `${broker} returns after a restart`,
  departure: (brokers: string, size: number) => `${brokers} drop${s(size)} out of sync`,
  rejoin: (brokers: string, size: number) => `${brokers} ${size === 1 ? 'is' : 'are'} back in sync`,
  lag: (brokers: string) => `Leaders remove ${brokers} for lagging`,
  flapping: (brokers: string, size: number) =>
    `${brokers} keep${s(size)} leaving and rejoining ISRs`,
  catchesUp: (brokers: string, size: number) => `${brokers} ${size === 1 ? 'catches' : 'catch'} up`,
  preferredElection: (brokers: string) =>
    `A preferred leader election moves leadership to ${brokers}`,
  backWithPreferred: (brokers: string) =>
    `Some partitions are back with their preferred leaders, on ${brokers}`,
  seenInOutput: 'Only an output shows this, so it happened at some time before the one given here.',
  preferredOrFailover:
    'A preferred leader election would fit, and so would a restart of the old leaders.',
  leaderMove: 'Leadership moves',
  electionOutsideIsr: 'An election that may have been unclean',
  reassignment: 'A reassignment moves replicas',
  deletion: 'Partitions are deleted before any sign of recovery',

  noChanges: 'No line shows an effect on any partition.',
  unseen: (count: number) =>
    `The input shows no change for ${counted(count, 'other partition')} with a replica there, so these counts may be too low.`,
  removals: (count: number) => `A follower is removed ${number(count)} times in all.`,
  wasShortAlready: 'Some of the interrupted partitions had lost another replica before.',
  reassigned: (count: number) => `The ISR changes in ${counted(count, 'partition')}.`,

  fitsAnyOutage: 'A crash, a long pause or a network fault would all fit.',
  stoppedTooEarly: (brokers: string, size: number) =>
    `${brokers} ${size === 1 ? 'was' : 'were'} stopped while another replica was still out of sync.`,
  tooFewReplicas: 'Some partitions have so few replicas that any restart interrupts them.',
  fitsReassignment: 'Without state-change.log, a reassignment would look the same.',
  fitsRemoval: (brokers: string) =>
    `A later list of replicas omits ${brokers}, so a reassignment would fit too.`,
  fitsNewTopic: 'One topic has two ids, so it may have been deleted and created again instead.',
  fitsPreferred: 'Each new leader is the first replica, and the old one stays in sync.',
  uncleanLoses: 'A replica that was not in sync took over, so acknowledged records may be lost.',
  startsEmpty: 'A topic that is created again with the same name starts empty.',
  shareCause: (count: number) => `That holds for ${number(count)} of the partitions.`,
  crash: (brokers: string, size: number) => `${brokers} ${size === 1 ? 'crashes' : 'crash'}`,
  pause: (brokers: string, size: number) => `${brokers} pause${s(size)}`,
  network: (brokers: string, size: number) =>
    `${brokers} ${size === 1 ? 'is' : 'are'} disconnected from other brokers`,
  goesDown: (brokers: string, size: number) => `${brokers} ${size === 1 ? 'goes' : 'go'} down`,
  noZooKeeper: (brokers: string, size: number) =>
    `${brokers} hear${s(size)} nothing from ZooKeeper`,
  cannotFetch: (followers: string, leaders: string) => `${followers} cannot fetch from ${leaders}`,
  someFollower: 'A follower',
  logDirFailed: (brokers: string, replicas: number) =>
    `A log directory ${replicas > 0 ? `with ${counted(replicas, 'replica')} ` : ''}fails on ${brokers}`,
  hastyRestart: (brokers: string) =>
    `A rolling restart of ${brokers} does not wait for each broker`,
  truncation: (brokers: string, size: number) => `${brokers} truncate${s(size)} records`,
  someReplica: 'A replica',

  lostReplica: clause('loses a replica', 'lose a replica'),
  lacksReplica: clause('is missing a replica', 'are missing a replica'),
  newLeader: clause('gets a new leader', 'get a new leader'),
  belowMinIsr: clause('rejects acks=all writes', 'reject acks=all writes'),
  offline: clause('is offline', 'are offline'),
  regainedLeader: clause('later regains a leader', 'later regain a leader'),
  rejoined: clause('gets a replica back', 'get a replica back'),
  truncated: clause('is truncated', 'are truncated'),
  deletedOffline: clause('was last seen offline', 'were last seen offline'),
  deletedUnderReplicated: clause(
    'was last seen under-replicated',
    'were last seen under-replicated',
  ),
  someInferred:
    'Some of these changes are inferred from the outage, because no line of the partition shows them.',
  hung: (length: string) =>
    `Writes with acks=all hang for at least ${length}, until the ISRs change.`,
  mayHang: 'Writes with acks=all wait for a follower until it has left the ISR.',

  fitsCrash:
    'A new process starts later, which looks like a crash, unless a controlled shutdown came before these logs.',
  fitsCrashOrDisk:
    'The next start finds no clean shutdown file, although an earlier log directory failure could also explain that.',
  provesCrash: 'The next start finds no clean shutdown file.',
  provesPause:
    'Requests waited far past their timeout, so the process that sent them was frozen, possibly by garbage collection.',
  provesNetwork:
    'The process keeps running, and its own fetches fail too, which points to its network.',
  fitsPauseOrNetwork: 'No line shows a new process, which fits a long pause or a network fault.',
  fitsNoConnection: 'Connections fail, which fits a crash, a shutdown or a network fault.',
  fitsNoResponse: 'Fetches get no response, which fits a long pause or a network fault.',
  fitsRestart: 'A new process starts later, so this was a crash or a shutdown.',
  fitsLink: (leader: string) =>
    `${leader} keeps leading meanwhile, which points to the link between the two.`,
  downAtOnce: (count: number, length: string) =>
    `For ${length}, ${count} brokers are down at once.`,
  belowHighWatermark:
    'Truncating below the high watermark removes committed records, which points to an unclean election.',
  uncommitted:
    'A follower does that if its leader lacks the records, which may have been acknowledged.',
  causeUnknown: 'The input does not say why.',
  addLogs:
    'Add logs from that time: controller.log, and the brokers’ server.log and state-change.log.',
  outsideIsrLoses:
    'The new leader was not in the last ISR that the lines show, so acknowledged records may be lost.',
  lasting: (title: string, length: string) => `${title} for ${length}`,
  downFor: (title: string, length: string) => `${title} (down for ${length})`,
  between: (shortest: string, longest: string) => `${shortest} to ${longest} each`,
  uncleanElection: (brokers: string, size: number) =>
    `${brokers} win${s(size)} an unclean election`,
  mayBeOffline: clause('may be offline', 'may be offline'),
  repeats: (times: number, mayBeMore: boolean) =>
    `That happens ${mayBeMore ? 'at least ' : ''}${times === 2 ? 'twice' : `${number(times)} times`}.`,
  otherCause: (partition: string) => `The blocked writes to ${partition} may have another cause.`,
  otherCauseOfSome: 'Some blocked writes may have another cause.',
  earlierHarm: 'Some partitions were under-replicated before that.',
  halts: (brokers: string, size: number) => `${brokers} then shut${s(size)} down.`,
  withDirectory: (effects: string) => `Because of this outage or the failed directory, ${effects}`,
  absent: (brokers: string, size: number) =>
    `${brokers} ${size === 1 ? 'is' : 'are'} missing when a new controller takes over`,
  fitsAbsence: 'A crash, a shutdown or a long pause of the previous controller would fit.',
  copyOldLog: 'The old leader truncates those records when it starts, so copy its log first.',
  clauseComma: ', ',
  andClause: (clauses: string, last: string) => `${clauses} and ${last}`,
  fitsAnyStop: 'A crash, a shutdown, a long pause or a network fault would all fit.',
});
