import { counted } from '../../../../i18n/counted';
import { number } from '../../../../i18n/format';
import { messages } from '../../../../i18n/messages';

const was = (size: number): string => (size === 1 ? 'was' : 'were');

/** The clauses of a cluster's headline, and the line under it. */
export const clusterHeadline = messages('cluster-headline', {
  but: (past: string, present: string) => `${past}, but ${present}`,
  both: (past: string, present: string) => `${past}, and ${present}`,

  hadUncleanElection: (count: number) => `${counted(count, 'partition')} had an unclean election`,
  mayHaveHadUncleanElection: (count: number) =>
    `${counted(count, 'partition')} may have had an unclean election`,
  wentOffline: (count: number) => `${counted(count, 'partition')} went offline`,
  atLeast: (length: string) => `at least ${length}`,
  upTo: (length: string) => `up to ${length}`,
  wasDown: (brokers: string, size: number, length: string) =>
    `${brokers} ${was(size)} down for ${length}`,
  wasAway: (brokers: string, size: number, length: string) =>
    `${brokers} ${was(size)} unavailable for ${length}`,
  wasAwayOften: (
    brokers: string,
    size: number,
    times: number,
    mayBeMore: boolean,
    length: string,
  ) =>
    `${brokers} ${was(size)} unavailable ${mayBeMore ? 'at least ' : ''}${times === 2 ? 'twice' : `${times} times`}, for up to ${length}`,
  outageTookOffline: (brokers: string, count: number) =>
    `the outage of ${brokers} took ${counted(count, 'partition')} offline`,
  deletedOffline: (count: number) =>
    `${counted(count, 'partition was', 'partitions were')} deleted before any sign of recovery`,
  restartTookOffline: (count: number) =>
    `a rolling restart took ${counted(count, 'partition')} offline`,
  restartBlockedWrites: (count: number) =>
    `a rolling restart blocked writes to ${counted(count, 'partition')}`,
  removedFollowers: (leader: number, count: number) =>
    `broker ${leader} removed followers from ${counted(count, 'ISR')}`,
  fenced: (brokers: string, size: number) => `${brokers} ${was(size)} fenced`,
  sessionLost: (brokers: string) => `${brokers} disappeared from ZooKeeper`,
  shutdown: (brokers: string, size: number) => `${brokers} ${was(size)} shut down`,
  logDirFailed: (brokers: string) => `a log directory failed on ${brokers}`,
  rollingRestart: (brokers: string) => `${brokers} were restarted in turn`,
  leftIsrs: (brokers: string, count: number) => `${brokers} left ${counted(count, 'ISR')}`,

  offline: (count: number) => `${counted(count, 'partition is', 'partitions are')} offline now`,
  stillOffline: (count: number) => `${counted(count, 'is', 'are')} still offline`,
  mayBeOffline: (count: number) => `${counted(count, 'partition')} may still be offline`,
  rejectWrites: (count: number) =>
    `${counted(count, 'partition rejects', 'partitions reject')} acks=all writes now`,
  mayRejectWrites: (count: number) => `${counted(count, 'partition')} may reject acks=all writes`,
  underReplicated: (count: number) =>
    `${counted(count, 'partition is', 'partitions are')} under-replicated`,
  mayBeUnderReplicated: (count: number) =>
    `${counted(count, 'partition')} may still be under-replicated`,
  missing: (count: number, brokers: string) =>
    `${counted(count, 'partition is', 'partitions are')} now missing a replica on ${brokers}`,
  mayBeMissing: (count: number, brokers: string) =>
    `${counted(count, 'partition')} may now be missing a replica on ${brokers}`,
  logsEndWell: 'the logs end with no partition under-replicated',
  outputInDoubt: 'the output does not prove that the cluster is healthy',
  unknown: 'the present state is unknown',
  leadsAll: (broker: number, count: number) =>
    `broker ${broker} leads all ${number(count)} partitions`,
  healthy: (count: number) =>
    `${count === 1 ? 'the partition is' : count === 2 ? 'both partitions are' : `all ${number(count)} partitions are`} fully replicated now`,

  brokers: (count: number) => counted(count, 'broker'),
  brokersInZones: (count: number, zones: number) =>
    `${counted(count, 'broker')} in ${counted(zones, 'zone')}`,
  partitions: (count: number) => counted(count, 'partition'),
  partitionsAndDeleted: (count: number, deleted: number) =>
    `${counted(count, 'partition')}, plus ${number(deleted)} deleted`,
  noStateChangeLog:
    'Without the brokers’ state-change.log, most elections and removals by the controller are missing, so the counts are too low. Add that log.',
  noLogOf: (brokers: string) =>
    `The input has no state-change.log line from ${brokers}. If that log was left out, the counts may be too low.`,
  gapToOutput:
    'Some changes appear only in an output, so the chart may show them later than they happened.',
  outdatedOutput: (count: number) =>
    `The output is older than the logs, so ${counted(count, 'partition is', 'partitions are')} shown as last logged. Describe the topics again.`,
  shortAtStart: (count: number) =>
    `${counted(count, 'partition is', 'partitions are')} already under-replicated when first logged, so an outage may be missing or counted too low. Add earlier logs, including controller.log.`,
  onlyInLogs: (partitions: string) =>
    `Only the logs mention ${partitions}. Ignore the findings about a topic that was deleted.`,
  deletedButDescribed: (partitions: string) =>
    `The logs show the deletion of ${partitions}. If the output is older, ignore the findings about what was deleted.`,
  minIsrChanged: (count: number) =>
    `min.insync.replicas may have changed for ${counted(count, 'partition')}, so the episodes may not show every blocked write.`,
  undatedOffline: (count: number) =>
    `${counted(count, 'partition')} may have gone offline earlier than shown, because a broker that is down logs nothing. Add the controller.log from that time.`,
  shortened: 'Some partitions keep only their latest states, so the counts may be too low.',
  period: (from: string, to: string) => `${from} to ${to}`,
});
