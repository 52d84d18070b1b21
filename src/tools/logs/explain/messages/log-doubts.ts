import { messages } from '#i18n/messages';

/** What the input lacks, and which of its lines are damaged. */
export const logDoubts = messages('log-doubts', {
  missingPartitions: (topic: string, absent: number, expected: number) =>
    `${absent} of the ${expected} partitions of ${topic} ${absent === 1 ? 'is' : 'are'} absent from the output.`,
  rowsCutOff: (topic: string, count: number) =>
    `${count} ${count === 1 ? 'row' : 'rows'} of ${topic} ${count === 1 ? 'is' : 'are'} cut off.`,
  unnamedTopic: 'another topic',
  missingTopics: (absent: number, expected: number) =>
    `The output lacks ${absent} of its ${expected} topics.`,
  noHeader:
    'Some rows come without their topic’s partition count, as after a filter such as --under-replicated-partitions, so partitions may be missing.',
  filtered:
    'The command selected only some topics or partitions, and a restart affects the others too.',
  laterLogs:
    'Some log lines are not proven older than the output: they are later, a time is missing, or the time zones may differ.',
  knownMessage: 'An error or an alert may be newer than the output.',
  possibleChange:
    'A line suggests a stopped broker or a changed topic, which the output may not reflect.',
  unknownLine: 'An unrecognized line may show that the output is outdated or incomplete.',
  dismissed:
    'You dismissed the doubt about unrecognized lines, so this answer ignores all of them.',
  seeLine: (line: number, file: string) => `See line ${line} of “${file}”.`,
  emptyFile: (file: string) => `${file} is empty, so the command that wrote it may have failed.`,
  unnamedFile: 'A file',
  printDate: "To compare the output with logs, first run date '+%F %T' in the brokers’ time zone.",
  severalIds: (topic: string) =>
    `The input has more than one id for ${topic}, so it is from several clusters, or the topic was created again.`,
  failedDirectory:
    'kafka-log-dirs reports a failed log directory, and no output that is proven newer has that broker back in its ISRs.',
  toolFailed: 'The tool failed or was interrupted, so its output may be incomplete.',
  damagedLines: 'Some lines about replication could not be used.',
  unreadInput: 'A part of the input was skipped or not used.',
  partlyShared: 'This incident holds only some of the partitions that were read.',
  unchecked: 'This incident does not say whether its output was complete and the latest.',
  lateTrouble: (partitions: string) =>
    `Lines that may be newer than the output report trouble with ${partitions}.`,
  notDescribed: (partitions: string) =>
    `The logs mention ${partitions}, which no output describes. If the topic was deleted, add controller.log.`,
  mayLackTopic: 'A log line may be about a topic that no output describes.',
  ifDeleted: 'If the topic was deleted, add controller.log.',
  impossible: (partitions: string) =>
    `The leader, the ISR and the replicas of ${partitions} contradict each other.`,
  rivals: (partitions: string) =>
    `Outputs disagree on ${partitions}, and no time says which is newer. One view may be stale, so the worst state is assumed.`,
  remedy: (command: string) =>
    `For a definite answer, run ${command} without a filter, and give isrscope the whole output and nothing else.`,
  noPartitionNumber: (position: string) =>
    `The line at ${position} is a known Kafka message, but names no partition number. Keep the number, as in orders-0.`,
  noBroker: (position: string) =>
    `The line at ${position} says that a log directory failed, but names no broker. Add the lines before it.`,
  moreLines: (count: string) => `Further such lines: ${count}.`,
  partlyOutdated:
    'The outputs cover different topics. Those missing from the latest output may have changed or been deleted since.',
  truncated: (position: string) =>
    `The text looks wrapped or cut off at a fixed width, as at ${position}, so events may be missing. Use the original file.`,
  mayBeCut: (position: string) => `The end of the line at ${position} may be cut off.`,
  cutOff: (position: string) =>
    `The line at ${position} looks cut off, wrapped or edited, and could not be read in full.`,
  wrapped: (position: string) =>
    `The text looks wrapped at ${position}, and that line could not be read in full. Copy it again without line wrapping.`,
  lateOutage: (brokers: string) =>
    `The input shows an outage, a restart or a failed log directory of ${brokers} that the output may not reflect, so the present ISR is unknown.`,
});
