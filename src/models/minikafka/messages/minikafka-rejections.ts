import { messages } from '#i18n/messages';

/** Why a command of processes does not apply to MiniKafka, and what it has instead. */
export const miniKafkaRejections = messages('minikafka-rejections', {
  noSuchCommand: 'MiniKafka has no such command.',
  noTarget: 'A MiniKafka run has one partition. Leave out the topic, the partition and the key.',
  noProcess:
    'MiniKafka’s brokers are not separate processes. You can only restart the whole cluster.',
  noMessage: 'MiniKafka’s calls are atomic, so no message is ever in flight.',
  noController: 'MiniKafka has no controller. Use the promote command to change the leader.',
  noQuestion: 'MiniKafka’s consumers can only read records.',
  fixedSettings: 'MiniKafka’s settings are fixed for a run.',
  nothingToWaitFor: 'Nothing in MiniKafka happens on a timer, so there is nothing to wait for.',
  noTimers: 'MiniKafka has no timers. Use the refresh ISR command instead.',
});
