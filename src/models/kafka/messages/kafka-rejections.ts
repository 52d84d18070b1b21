import { messages, type Value } from '#i18n/messages';

/** Why a command cannot run in the current state of a Kafka cluster. */
export const kafkaRejections = messages('kafka-rejections', {
  noPartition: (partition: Value) => `the cluster has no partition ${partition}`,
  noTimer: (timer: Value) => `that process has no running timer named “${timer}”`,
  sameEnds: 'a link needs two different ends',
  byItself: 'Kafka does this automatically',
  theClient: 'the client',
  downAlready: (node: Value) => `${node} is already down`,
  isPaused: (node: Value) => `${node} is paused`,
  isDown: (node: Value) => `${node} is down`,
  notPaused: (node: Value) => `${node} is not paused`,
  notDown: (node: Value) => `${node} is not down`,
  noMessage: (message: Value) => `message ${message} is not in flight`,
  cannotOvertake: (message: Value) =>
    `message ${message} was sent earlier on the same connection and has not arrived`,
  takesLater: (node: Value) => `${node} is paused and will receive the message when it resumes`,
});
