import { counted } from '../../../../../i18n/counted';
import { number } from '../../../../../i18n/format';
import { messages } from '../../../../../i18n/messages';

/** The headings and tables that the page, the report and the command line share. */
export const clusterReport = messages('cluster-report', {
  chartTitle: 'Under-replicated and offline partitions over time',
  underReplicated: 'Under-replicated',
  offline: 'Offline',
  peak: (name: string, count: string) => `${name} (peak: at least ${count})`,
  unproven: 'May have recovered',
  episodesTitle: 'What happened',
  omittedEpisodes: (count: number) =>
    `${counted(count, 'smaller episode is', 'smaller episodes are')} not listed.`,
  findingsTitle: 'When last seen',
  example: (partition: string) => `An example is ${partition}.`,
  lesson: 'Lesson',
  labelled: (label: string, text: string) => `${label}: ${text}`,
  andMore: (list: string, count: number) => `${list} and ${number(count)} more`,
  singlePointsTitle: 'Partitions that one broker or zone can take offline',
  doubtsTitle: 'What the input does not prove',

  brokersTitle: 'Brokers',
  brokerColumn: 'Broker',
  zoneColumn: 'Zone',
  statusColumn: 'Last known status',
  replicasColumn: 'Replicas',
  leadersColumn: 'Leads',
  preferredColumn: 'Preferred leader of',
  missingColumn: 'Missing from ISRs',
  unknown: 'unknown',
  statusSince: (status: string, time: string) => `${status} at ${time}`,
  inSyncStatus: 'In sync',
  partlyInSyncStatus: 'Partly in sync',
  outOfSyncStatus: 'In no ISR',
  missingStatus: 'Missing from ISRs',
  fencedStatus: 'Fenced',
  sessionLostStatus: 'Lost its ZooKeeper session',
  shutDownStatus: 'Shut down',
  logDirFailedStatus: 'Log directory failed',
  offlineStatus: 'Offline',
  startedStatus: 'Started',
  unknownStatus: 'Unknown',
  causeTitle: 'Most likely cause',
  nextStepTitle: 'Next step',
  byTime: (time: string) => `By ${time}`,
});
