import { messages, type Value } from '#i18n/messages';

/** Why log directories are rejected in a configuration, and why a command about them cannot run. */
export const logDirChecks = messages('log-dir-checks', {
  oneCountPerBroker: (brokers: Value) =>
    `give a number of log directories for each broker, ${brokers} in all`,
  oneOrTwo: 'a broker has one or two log directories',
  noSecondLogDir: (broker: Value) => `there is no broker ${broker} with two log directories`,
  noReplicas: (broker: Value) => `broker ${broker} holds no replica`,
  noReplicaOf: (broker: Value, partition: Value, own: Value) =>
    `broker ${broker} has no replica of ${partition}, only of ${own}`,
  hasOneLogDir: (broker: Value, dir: Value) =>
    `broker ${broker} has no log directory ${dir}, only directory 0`,
  hasTwoLogDirs: (broker: Value, dir: Value) =>
    `broker ${broker} has no log directory ${dir}, only directories 0 and 1`,
  isBroken: (broker: Value) => `that log directory of broker ${broker} must be repaired first`,
  isHealthy: (broker: Value) => `that log directory of broker ${broker} needs no repair`,
  needsRestart: (broker: Value) =>
    `that log directory is repaired, and returns when broker ${broker} restarts`,
  doesNotFetch: (broker: Value) => `broker ${broker} is not fetching this partition`,
});
