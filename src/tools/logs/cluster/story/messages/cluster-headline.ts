import { counted } from '#i18n/counted';
import { number } from '#i18n/format';
import { messages } from '#i18n/messages';

const were = (count: number): string => counted(count, 'partition was', 'partitions were');

/** The clauses of a cluster's headline, and the line under it. */
export const clusterHeadline = messages('cluster-headline', {
  twoSentences: (first: string, second: string) => `${first}. ${second}`,
  truncated: (offsets: number, count: number) =>
    `at least ${counted(offsets, 'offset')} in ${counted(count, 'partition')} ${offsets === 1 ? 'was' : 'were'} truncated and may have held acknowledged records`,
  someTruncated: (count: number) =>
    `records that may have been acknowledged were truncated from ${counted(count, 'partition')}`,
  hadUncleanElection: (count: number) =>
    `${counted(count, 'partition')} had an unclean election, which may have lost acknowledged records`,
  mayHaveHadUncleanElection: (count: number) =>
    `${counted(count, 'partition')} may have had an unclean election`,
  wasOffline: (count: number) => `at least ${were(count)} offline`,
  wasBelowMinIsr: (count: number) => `at least ${were(count)} below min.insync.replicas`,
  wereBlocked: (partition: string, hasOthers: boolean) =>
    `writes with acks=all to ${partition}${hasOthers ? ' and others' : ''} were blocked`,
  someWereBlocked: 'some writes with acks=all were blocked',
  mayHaveBeenBlocked: 'writes with acks=all may have been blocked',
  seenAt: (harm: string, time: string) => `${harm} (seen at ${time})`,
  wasUnderReplicated: (count: number) => `at least ${were(count)} under-replicated`,
  deletedOffline: (count: number) => `${were(count)} deleted before any sign of recovery`,

  offline: (count: number) => `${counted(count, 'partition is', 'partitions are')} offline now`,
  mayBeOffline: (count: number) => `${counted(count, 'partition')} may still be offline`,
  rejectWrites: (count: number) =>
    `${counted(count, 'partition rejects', 'partitions reject')} acks=all writes now`,
  mayRejectWrites: (count: number) => `${counted(count, 'partition')} may reject acks=all writes`,
  underReplicated: (count: number) =>
    `${counted(count, 'partition is', 'partitions are')} under-replicated`,
  mayBeUnderReplicated: (count: number) =>
    `${counted(count, 'partition')} may still be under-replicated`,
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
    'Without the brokers’ state-change.log, most elections and removals by the controller are missing, so the counts may be too low. Add that log.',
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
    `min.insync.replicas may have changed for ${counted(count, 'partition')}, so the events may not show every blocked write.`,
  undatedOffline: (count: number) =>
    `${counted(count, 'partition')} may have gone offline earlier than shown, because a broker that is down logs nothing. Add the controller.log from that time.`,
  shortened: 'Some partitions keep only their latest states, so the counts may be too low.',
  period: (from: string, to: string) => `${from} to ${to}`,
  withLongest: (harm: string, length: string) => `${harm} (longest period: ${length})`,
  offlineWithoutEvent:
    'The totals and the chart also count offline partitions that have no event below, because a broker that is down logs nothing.',
});
