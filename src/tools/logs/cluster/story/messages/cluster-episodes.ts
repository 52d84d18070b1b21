import { counted } from '#i18n/counted';
import { number } from '#i18n/format';
import { messages } from '#i18n/messages';

const s = (size: number): string => (size === 1 ? 's' : '');
const are = (size: number): string => (size === 1 ? 'is' : 'are');

/** The first clause of a sentence names the partitions. */
const clause = (one: string, many: string) => (count: number, isFirst: boolean) =>
  `${isFirst ? counted(count, 'partition') : number(count)} ${count === 1 ? one : many}`;

/** The episodes of a real cluster. `size` is the number of brokers. */
export const clusterEpisodes = messages('cluster-episodes', {
  fenced: (brokers: string) => `the controller fences ${brokers}`,
  sessionLost: (brokers: string, size: number) => `${brokers} disappear${s(size)} from ZooKeeper`,
  absent: (brokers: string, size: number) =>
    `${brokers} ${are(size)} missing when a new controller takes over`,
  shutdown: (brokers: string, size: number) => `${brokers} shut${s(size)} down`,
  logDirFailed: (brokers: string) => `a log directory fails on ${brokers}`,
  overdueRequest: (brokers: string, size: number) =>
    `${brokers} cancel${s(size)} a request long after its timeout`,
  noZooKeeper: (brokers: string, size: number) =>
    `${brokers} hear${s(size)} nothing from ZooKeeper`,
  uncleanStart: (brokers: string, size: number) =>
    `${brokers} start${s(size)} without a clean shutdown file`,
  start: (brokers: string, size: number) =>
    `${brokers} start${s(size)} or register${s(size)} again`,
  return: (brokers: string, size: number) => `${brokers} ${are(size)} unfenced`,
  lag: (leaders: string, size: number, brokers: string) =>
    `${leaders} remove${s(size)} ${brokers} from the ISR for lagging`,
  rejectedWrite: clause('rejects acks=all writes', 'reject acks=all writes'),
  departure: (brokers: string, size: number) => `${brokers} leave${s(size)} the ISR`,
  rejoin: (brokers: string, size: number) => `${brokers} rejoin${s(size)} the ISR`,
  preferredElection: (brokers: string) => `leadership returns to preferred leaders on ${brokers}`,
  leaderMove: (brokers: string) => `leadership moves to ${brokers}`,
  uncleanElection: (brokers: string, size: number) =>
    `${brokers} take${s(size)} over in an election that is marked unclean`,
  electionOutsideIsr: (brokers: string, size: number) =>
    `${brokers} take${s(size)} over from outside the last ISR shown`,
  truncation: (brokers: string, size: number) => `${brokers} truncate${s(size)} records`,
  cannotFetch: (followers: string, leader: string) => `${followers} cannot fetch from ${leader}`,
  reassignment: 'Replicas are added or removed',
  deletion: 'Partitions are deleted before any sign of recovery',
  someBroker: 'a broker',

  lostReplica: clause('loses an in-sync replica', 'lose an in-sync replica'),
  newLeader: clause('gets a new leader', 'get a new leader'),
  belowMinIsr: clause(
    'is below the last known min.insync.replicas',
    'are below the last known min.insync.replicas',
  ),
  offline: clause('is offline', 'are offline'),
  regainedLeader: clause('has a leader again', 'have a leader again'),
  rejoined: clause('regains an in-sync replica', 'regain an in-sync replica'),
  truncated: clause('is truncated', 'are truncated'),
  deletedOffline: clause('was last seen offline', 'were last seen offline'),
  deletedUnderReplicated: clause(
    'was last seen under-replicated',
    'were last seen under-replicated',
  ),
  clauseComma: ', ',
  andClause: (clauses: string, last: string) => `${clauses} and ${last}`,
  reassigned: (count: number) => `The ISR changes in ${counted(count, 'partition')}.`,

  noShutdownFile: 'No clean shutdown file was found at startup.',
  belowHighWatermark: 'A truncation below the high watermark removes committed records.',
  mayBeAcknowledged: 'The lines do not say whether those records had been acknowledged.',
  mayLackRecords:
    'A new leader may lack acknowledged records. Other replicas truncate those when they start, so first copy the logs of any that are down.',
  notCountedAbove: 'These are in addition to the event above.',
  repeats: 'That happens more than once to the same replica.',
  firstFault: 'This is the first fault that a line shows, and may be unrelated to what follows.',
});
