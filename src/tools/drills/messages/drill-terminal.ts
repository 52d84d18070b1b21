import { messages, type Value } from '#i18n/messages';

/** What a drill's terminal says in its own words. What Kafka's tools print stays in English. */
export const drillTerminal = messages('drill-terminal', {
  help: [
    'Kafka’s tools. Add --help for their flags. None needs --bootstrap-server.',
    '  kafka-topics.sh   kafka-configs.sh   kafka-log-dirs.sh',
    '  kafka-leader-election.sh   kafka-reassign-partitions.sh',
    'Brokers:  systemctl status   systemctl start|stop|restart kafka@2',
    'Repairs:  repair disk 2   repair link 1 3   repair zone a',
    'Time:     sleep 30',
    'Files:    ls   cat FILE   echo TEXT > FILE   COMMAND | grep PATTERN',
  ].join('\n'),
  unknownCommand: (name: string, known: string) =>
    `There is no command “${name}”. The commands are ${known}.`,
  flagsOf: (tool: string, known: string) => `In a drill, ${tool} has these flags: ${known}.`,
  unknownFlag: (tool: string, flag: string, known: string) =>
    `In a drill, ${tool} has no “${flag}”. Its flags are ${known}.`,
  missingValue: (flag: string) => `Give ${flag} a value.`,
  missingFlag: (flag: string) => `Add ${flag}.`,
  needsOneOf: (flags: string) => `Give exactly one of these flags: ${flags}.`,
  unknownValue: (flag: string, known: string) => `Give ${flag} one of these values: ${known}.`,
  unknownBroker: (name: string, known: string) =>
    `There is no broker “${name}”. The brokers are ${known}.`,
  unknownTopic: (name: string, known: string) =>
    `There is no topic “${name}”. The topics are ${known}.`,
  unknownPartition: (topic: string, name: string, last: Value) =>
    `The topic ${topic} has no partition “${name}”. Its partitions are 0 to ${last}.`,
  unknownSetting: (name: string, known: string) =>
    `A drill cannot change “${name}”. It can change ${known}.`,
  notACount: (name: string) => `Give ${name} a whole number of at least 1.`,
  notABoolean: (name: string) => `Set ${name} to true or false.`,
  onlyTopicsChange:
    'This attempt can change only the settings of topics. To change a throttle, run kafka-reassign-partitions.sh --execute --additional --throttle BYTES with the same file.',
  someDefaults: '(Kafka has many more settings. A drill lists those that it can change.)',
  onlyDeletable: (name: string) =>
    `A drill can only delete ${name}. To set it, run kafka-reassign-partitions.sh --execute with --throttle.`,
  unknownFile: (name: string) =>
    `There is no file “${name}”. List the files with ls, or write one with echo 'TEXT' > FILE.`,
  malformedFile: (name: string, example: string) =>
    `The file “${name}” must have this form, with no broker named twice: ${example}`,
  cancelRejected:
    'The controller rejected the cancellation, because no original replica is in sync.',
  unclosedQuote: 'A quotation mark is not closed.',
  unknownOperator: 'Run one command at a time. Only “| grep PATTERN” or “> FILE” can follow it.',
  grepUsage:
    'Use COMMAND | grep PATTERN, or grep PATTERN FILE. Put a pattern with spaces in quotes.',
  unknownPattern: (pattern: string) =>
    `In a drill, grep cannot read “${pattern}”. Use a pattern such as "Leader: [13]", or add -F for plain text.`,
  logsElsewhere:
    'The terminal has no log files. Read and filter them under “Broker logs” and “Client logs”.',
  systemctlUsage:
    'Use systemctl status, or systemctl start, stop or restart with a unit such as kafka@2.',
  repairUsage: 'Name what to repair, as in repair disk 2, repair link 1 3 or repair zone a.',
  sleepUsage: (most: Value) => `Give sleep a number of seconds, up to ${most}.`,
  repaired: 'The operations team found the fault there, and has repaired it.',
  killed: (broker: Value, seconds: Value) =>
    `kafka@${broker} did not stop within ${seconds} s, so systemd killed it.`,
  nothingToRepair: 'The operations team found no fault there. The request counts as an attempt.',
  timeIsUp: (minutes: Value) =>
    `A drill’s clock stops ${minutes} minutes after the alert. Give your diagnosis now.`,
});
