import { counted } from '#i18n/counted';
import { number } from '#i18n/format';
import { messages } from '#i18n/messages';

/** The views of a whole real cluster. */
export const clusterPage = messages('cluster-page', {
  tabsName: 'View',
  storyTab: 'Story',
  brokersTab: 'Brokers',
  planTab: 'Restart plan',
  reportButton: 'Save report',

  underReplicatedLegend: 'Under-replicated partitions',
  chartName: (underReplicated: string, offline: string) =>
    `A chart of partitions over time. ${underReplicated}. ${offline}.`,
  noEpisodes:
    'The input shows no change over time. To see what happened, add controller.log and the brokers’ state-change.log and server.log.',
  nothingWrong: 'Every partition had a leader and was fully replicated.',
  nothingSeen: 'The last known states show no problem, but they may have changed or be incomplete.',
  copyButton: 'Copy',
  commandCopied: 'Command copied. Replace HOST:9092 with one of your brokers.',
  copyByHand: 'The browser did not allow copying. Select the command and copy it yourself.',

  whatIfTitle: 'What if I stop…',
  chooseBrokers: 'Choose brokers.',
  chooseBrokersOrZone: 'Choose brokers or a zone.',
  zoneButton: (zone: string) => `Zone ${zone}`,
  noZone: 'No zone',
  brokerButton: (broker: number) => `Broker ${broker}`,
  tileName: (broker: number, verdict: string) => `Broker ${broker}: ${verdict}`,
  safeTile: 'Safe alone',
  idleTile: 'In no ISR',
  neededTile: 'Needed',
  unknownTile: 'Unknown',
  blocksWritesTile: 'Blocks writes',
  offlineTile: 'Causes outage',
  clearButton: 'Clear',
  planButton: 'Plan a rolling restart',
  allWarningsButton: (count: number) => `All ${number(count)} warnings`,

  assignZonesTitle: 'Assign zones',
  zoneField: 'Zone',
  brokersField: 'Broker ids',
  brokersExample: 'such as 1, 4, 7-9',
  assignButton: 'Assign',
  resetZonesButton: 'Undo all assignments',
  nameTheZone: 'Type a name for the zone.',
  nameTheBrokers: 'Type the ids of the zone’s brokers, such as 1, 4.',
  notAnId: (word: string) => `“${word}” is not a broker id. Type ids or ranges, such as 1, 4, 7-9.`,
  noSuchBroker: (word: string) => `The input has no broker ${word}. Use the ids in the table.`,
  assigned: (zone: string, brokers: string) => `Zone ${zone} now includes ${brokers}.`,
  missingButton: (count: number) => counted(count, 'ISR'),
  singlePoint: (name: string, count: number) => `${name}: ${counted(count, 'partition')}`,
  noSinglePoints: 'The input shows none.',
  singlePointsUnknown: 'The input shows none, but it does not prove the present state.',
  zonesUnknown: 'Some brokers have no zone, so what the loss of a zone would do is unknown.',
  commands: 'Commands',
  showOneLink: 'Show one',
});
