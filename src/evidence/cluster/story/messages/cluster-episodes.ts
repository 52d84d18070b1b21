import { counted } from '../../../../i18n/counted';
import { number } from '../../../../i18n/format';
import { messages } from '../../../../i18n/messages';

const s = (size: number): string => (size === 1 ? 's' : '');

/** The episodes of a real cluster. `size` is the number of brokers. */
export const clusterEpisodes = messages('cluster-episodes', {
  fenced: (brokers: string) => `The controller fences ${brokers}`,
  sessionLost: (brokers: string, size: number) => `${brokers} disappear${s(size)} from ZooKeeper`,
  shutdown: (brokers: string, size: number) => `${brokers} shut${s(size)} down`,
  logDirFailed: (brokers: string) => `A log directory fails on ${brokers}`,
  rollingRestart: (brokers: string) => `A rolling restart of ${brokers}`,
  returns: (brokers: string, size: number) => `${brokers} return${s(size)}`,
  returnsAfterRestart: (brokers: string, size: number) =>
    `${brokers} return${s(size)} after a restart`,
  departure: (brokers: string, size: number) => `${brokers} drop${s(size)} out of sync`,
  rejoin: (brokers: string, size: number) => `${brokers} ${size === 1 ? 'is' : 'are'} back in sync`,
  lag: (brokers: string) => `Leaders remove ${brokers} for lagging`,
  flapping: (brokers: string, size: number) =>
    `${brokers} keep${s(size)} leaving and rejoining ISRs`,
  catchesUp: (brokers: string, size: number) => `${brokers} ${size === 1 ? 'catches' : 'catch'} up`,
  preferredElection: (brokers: string) =>
    `A preferred leader election moves leadership to ${brokers}`,
  backWithPreferred: (brokers: string) =>
    `Leadership is back with the preferred leaders, on ${brokers}`,
  seenInOutput: 'Only an output shows this, so it happened at some time before the one given here.',
  preferredOrFailover:
    'A preferred leader election would fit, and so would a restart of the old leaders.',
  leaderMove: 'Leadership moves',
  uncleanElection: 'An unclean leader election',
  electionOutsideIsr: 'An election that may have been unclean',
  reassignment: 'A reassignment moves replicas',
  deletion: 'Partitions are deleted before any sign of recovery',

  noChanges: 'No line shows an effect on any partition.',
  unseen: (count: number) =>
    `The input shows no change for ${counted(count, 'other partition')} with a replica there, so these counts may be too low.`,
  lostReplica: (count: number) =>
    `${counted(count, 'partition loses', 'partitions lose')} a replica.`,
  lostAndNewLeader: (count: number, leaders: number) =>
    `${counted(count, 'partition loses', 'partitions lose')} a replica, and ${counted(leaders, 'gets', 'get')} a new leader.`,
  newLeader: (count: number) =>
    `${counted(count, 'partition gets', 'partitions get')} a new leader.`,
  removals: (count: number) => `A follower is removed ${number(count)} times in all.`,
  offline: (count: number) => `${counted(count, 'partition goes', 'partitions go')} offline.`,
  belowMinIsr: (count: number) =>
    `${counted(count, 'partition falls', 'partitions fall')} below min.insync.replicas, which blocks acks=all writes.`,
  deletedOffline: (count: number) =>
    `${counted(count, 'deleted partition was', 'deleted partitions were')} last seen offline.`,
  deletedUnderReplicated: (count: number) =>
    `${counted(count, 'deleted partition was', 'deleted partitions were')} last seen under-replicated.`,
  regainedLeader: (count: number) =>
    `${counted(count, 'offline partition gets', 'offline partitions get')} a leader again.`,
  rejoined: (count: number) =>
    `${counted(count, 'partition gets', 'partitions get')} a replica back.`,
  rejoinedWithin: (count: number, length: string) =>
    `${counted(count, 'partition gets', 'partitions get')} a replica back within ${length}.`,
  wasShortAlready: 'Some of the interrupted partitions had lost another replica before.',
  endsAfter: (length: string) => `The outage ends after ${length}.`,
  reassigned: (count: number) => `The ISR changes in ${counted(count, 'partition')}.`,

  fitsCrash: 'The outage looks like a crash.',
  signsOfCrash: 'A new process starts later, and no controlled shutdown is logged.',
  fitsAnyOutage: 'A crash, a long pause or a network fault would all fit.',
  stoppedTooEarly: (brokers: string, size: number) =>
    `${brokers} ${size === 1 ? 'was' : 'were'} stopped while another replica was still out of sync.`,
  tooFewReplicas: 'Some partitions have so few replicas that any restart interrupts them.',
  causeUnknown:
    'The input does not say why. Add logs from that time: controller.log for an outage, and the leaders’ server.log for a slow follower.',
  fitsReassignment: 'Without state-change.log, a reassignment would look the same.',
  fitsRemoval: (brokers: string) =>
    `A later list of replicas omits ${brokers}, so a reassignment would fit too.`,
  fitsNewTopic: 'One topic has two ids, so it may have been deleted and created again instead.',
  fitsPreferred: 'Each new leader is the first replica, and the old one stays in sync.',
  moveUnknown:
    'The input does not say why. Add controller.log and the brokers’ state-change.log from that time.',
  uncleanLoses: 'A replica that was not in sync took over, so acknowledged records may be lost.',
  outsideIsrLoses:
    'The new leader was not in the last ISR that the lines show, so acknowledged records may be lost. Look for “Truncating” in the old leader’s server.log.',
  startsEmpty: 'A topic that is created again with the same name starts empty.',
  shareCause: (count: number) => `The following holds for ${number(count)} of the partitions.`,
});
