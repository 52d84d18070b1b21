import { messages, type Value } from '#i18n/messages';

/** What is wrong with pasted settings, and what was chosen where they leave a doubt. */
export const settingsText = messages('settings-text', {
  line: (line: Value) => `line ${line}`,
  lineOfFile: (line: Value, file: string) => `line ${line} of ${file}`,
  nothingFound:
    'None of the checked settings was found. Include a line such as min.insync.replicas=2 or acks=all. Comments, disabled blocks and other programs’ sections do not count.',
  invalidCount: (key: string, place: string, max: Value) =>
    `${key} on ${place} must be a whole number from 1 to ${max} for this check, whose model has at most ${max} brokers.`,
  invalidFlag: (key: string, place: string) => `${key} on ${place} must be true or false.`,
  invalidAcks: (place: string) => `acks on ${place} must be 0, 1, all or -1.`,
  invalidRoles: (key: string, place: string) =>
    `${key} on ${place} must be broker, controller or both.`,
  invalidVersion: (key: string, place: string) =>
    `${key} on ${place} must be a Kafka version from 0.10 on, such as 3.9.0.`,
  misspelled: (key: string, place: string) =>
    `The key on ${place} looks like ${key}, but is spelled differently. Kafka ignores it, and so does this check.`,
  conflict: (key: string, used: string, place: string, other: string, otherPlace: string) =>
    `${key} is ${used} on ${place}, but ${other} on ${otherPlace}.`,
  repeated: (key: string, used: string, place: string, other: string, otherPlace: string) =>
    `${key} is ${other} on ${otherPlace}, and then ${used} on ${place}. As in Kafka, the last value counts.`,
  noReplicationFactor:
    'No replication factor was found, and Kafka’s default is 1. If your topic has more replicas, set their number.',
  unreadable: (lines: Value, keys: Value, units: Value, depth: Value, characters: Value) =>
    `The text is too large or too deeply nested to read. The limits are ${lines} lines, ${keys} keys, ${units} documents or containers, ${depth} levels, and ${characters} characters of JSON or YAML with its aliases expanded. Use only the part that configures Kafka.`,
  ignored: (key: string, place: string) =>
    `The container’s image does not read the variable on ${place}, so this ${key} is not in force.`,
  unknownTopic: (name: string) => `The text has no topic named ${name}.`,
  unknownProducer: (name: string) => `The text has no producer named ${name}.`,
  namedAt: (name: string, place: string) => `${name} (${place})`,
  variable: (key: string, place: string) =>
    `${key} on ${place} may take its value from somewhere else.`,
  fallback: (key: string, place: string) =>
    `${key} on ${place} has this value only while its variable is not set.`,
  reinterpreted: (key: string, place: string, library: string) =>
    `${key} on ${place} is 0, but ${library} takes 0 to mean that no value is set, and uses its default instead.`,
  consumersBlocked: (place: string, replicas: Value, minIsr: Value) =>
    `The replication factor of __consumer_offsets is ${replicas} (${place}), but its min.insync.replicas is ${minIsr}. Before Kafka 3.7, no consumer group can join or commit offsets with these values. Give that topic more replicas.`,
  oneOffsetsReplica: (place: string) =>
    `__consumer_offsets gets only one replica (${place}). While a broker is down, the consumer groups that it coordinates cannot join or commit offsets. Give that topic more replicas.`,
  similar: (key: string, place: string) =>
    `The key on ${place} resembles ${key}, but may not be in force.`,
  chartValue: (key: string, place: string) =>
    `The value on ${place} looks like a chart’s ${key}, but only the chart’s templates can put it in force.`,
  partlySet: (key: string, place: string) =>
    `${key} is set on ${place}, but the text does not show that it reaches every node.`,
  notDescribed: 'The brokers set a minimum, but the topic’s description does not list it.',
  otherFile:
    'The brokers take more settings from a separate file, which may be missing from the text.',
  namesNoTopic: (key: string, place: string) =>
    `${key} on ${place} names no topic, and may apply only to topics that the program creates. Your topic may have the brokers’ default.`,
  mayHaveDefault:
    'The values in the text name no topic, so your topic may have the brokers’ default.',
  noBrokers: 'The text does not show the brokers’ configuration.',
  noController: 'The controllers’ configuration can decide this, and the text does not show it.',
  controllerMinimum:
    'With ELR the controllers’ minimum applies, and it differs from the brokers’ minimum.',
  controllerUnclean:
    'The controllers decide on elections, and their setting differs from the brokers’ setting.',
  controllerReplicas:
    'Brokers and controllers have different defaults, so it depends on how the topic was created.',
  platformDefault: (platform: string) =>
    `The text does not show which default of ${platform} applies.`,
  noVersion: 'The text does not show the brokers’ version.',
  onlyProtocol: (key: string) => `The text shows only ${key}, and the brokers may be newer.`,
  noElr:
    'ELR is on in clusters created with Kafka 4.1 or later, but off in upgraded ones until it is enabled.',
  noRoles: 'The text does not show whether the controllers are also brokers.',
  needsEveryReplica: (replicas: number) =>
    `This minimum leaves no replica to spare, so even a rolling restart blocks acks=all writes. With ${Math.max(3, replicas)} replicas and min.insync.replicas=${Math.max(2, replicas - 1)}, one broker can be down. Check those settings before you use them.`,
  fewRetries: (place: string) =>
    `The limit on retries (${place}) is not simulated: the check’s producer retries until its delivery timeout. With few or no retries, writes can fail at any leader change, even where the table says that they continue or pause.`,
  twoVoters:
    'With two replicas, “combined” means a cluster of only two nodes, which cannot fail over. If yours has more nodes, choose dedicated controllers.',
  ephemeral: (place: string) =>
    `The storage on ${place} is not persistent, so a replaced pod or container loses its disk.`,
  unconfigured: (place: string) =>
    `The cluster on ${place} refers to no configuration (configuration_info), so Amazon MSK’s defaults apply.`,
  noZoneCount: 'The text does not show how many zones the brokers are in.',
  spreadWithoutRacks: (place: string) =>
    `The rule on ${place} spreads the pods over zones, but the text does not show over how many. Without broker.rack, Kafka can also put all replicas of a partition in one zone if that zone has enough brokers.`,
  noProducer: (key: string) =>
    `The text does not set ${key}, and its default depends on the client library.`,
  acksByVersion: (client: string) =>
    `The default of acks depends on the library’s version (${client}): acks=1 before 3.0, and acks=all from then on.`,
  idempotenceByVersion: (client: string) =>
    `The default depends on the library’s version (${client}): idempotence is off before 3.0.`,
  idempotenceNeedsAcksAll: (acks: string) =>
    `A producer does not start with enable.idempotence=true and acks=${acks}. The check turns idempotence off.`,
});
