import { messages, type Value } from '#i18n/messages';

/** The lines that a real broker would write for an event. */
export const brokerLog = messages('broker-log', {
  brokerFile: (file: string, broker: Value) => `${file} on broker ${broker}`,
  controllerFile: (file: string) => `${file} on the controller`,
  toolOutput: 'Output of kafka-reassign-partitions.sh',
  producerLog: 'The producer’s log',
  consumerLog: 'The consumer’s log',
  versionNote: (version: string) =>
    `Worded as in Kafka ${version}. The topic, the ids, the counters and the date are made up.`,
  notLogged: 'Kafka logs nothing for this event at the default level, INFO.',
  notABrokerEvent: 'This event does not happen in a broker, so no broker logs it.',
  crash:
    'A crashed or paused process logs nothing. Look for a gap in its log, and for what the controller logs later.',
  expansionNotLogged:
    'A leader does not log a proposed ISR expansion at INFO. The new ISR appears in its log once the controller has committed it.',
  changeNotLogged:
    'The controller does not log the new leader and ISR at INFO. They appear in the brokers’ logs when the brokers apply the change.',
  rejectionNotLogged: 'Kafka logs this outcome of an AlterPartition request only at DEBUG.',
  shownWithOutcome:
    'In this version, one line stands for the whole ISR change. It is shown at the frame where the change is stored or rejected.',
  belowInfo: 'The consumer does not write this line at the default level, INFO.',
  diskNotLogged:
    'Kafka logs nothing about a disk until an operation on it fails. A slow disk shows only in its effects, such as ISR shrinks.',
  notCovered: 'No log line is available for this event, although a real cluster may write one.',
});
