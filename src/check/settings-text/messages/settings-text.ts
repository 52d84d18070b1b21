import { messages, type Value } from '../../../i18n/messages';

/** What is wrong with pasted settings, and what was chosen where they leave a doubt. */
export const settingsText = messages('settings-text', {
  line: (line: Value) => `line ${line}`,
  lineOfFile: (line: Value, file: string) => `line ${line} of ${file}`,
  nothingFound:
    'None of the checked settings was found. Include a line such as min.insync.replicas=2 or acks=all. Comments do not count.',
  invalidCount: (key: string, place: string, max: Value) =>
    `${key} on ${place} must be a whole number from 1 to ${max}.`,
  invalidFlag: (key: string, place: string) => `${key} on ${place} must be true or false.`,
  invalidAcks: (place: string) => `acks on ${place} must be 0, 1, all or -1.`,
  invalidRoles: (key: string, place: string) =>
    `${key} on ${place} must be broker, controller or both.`,
  invalidVersion: (key: string, place: string) =>
    `${key} on ${place} must be a Kafka version from 0.10 on, such as 3.9.0.`,
  placeholder: (key: string, place: string) =>
    `${key} on ${place} takes its value from somewhere else. Replace the variable with its value.`,
  misspelled: (key: string, place: string) =>
    `The key on ${place} looks like ${key}, but is spelled differently. Kafka ignores it, and so does this check.`,
  conflict: (key: string, used: string, place: string, other: string, otherPlace: string) =>
    `${key} is ${used} on ${place}, but ${other} on ${otherPlace}. The check uses ${used}, the less safe value.`,
  repeated: (key: string, used: string, place: string, other: string, otherPlace: string) =>
    `${key} is ${other} on ${otherPlace}, and then ${used} on ${place}. As in Kafka, the last value counts.`,
  noReplicationFactor:
    'No replication factor was found, and Kafka’s default is 1. If your topic has more replicas, set their number.',
  severalTopics:
    'The text describes several topics, and a setting of one may not hold for the others. For an exact result, use one topic at a time.',
  zonesAssumed: (zones: Value) =>
    `Racks are configured, but the text does not show how many there are. The check assumes ${zones}.`,
  idempotenceNeedsAcksAll: (acks: string) =>
    `A producer does not start with enable.idempotence=true and acks=${acks}. The check turns idempotence off.`,
});
