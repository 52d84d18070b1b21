import { messages, type Value } from '#i18n/messages';

/** Why a model rejects a configuration. */
export const configChecks = messages('config-checks', {
  notWhole: (value: Value) => `${value} is not a whole number`,
  below: (value: Value, least: Value) => `${value} is below the minimum of ${least}`,
  above: (value: Value, most: Value) => `${value} is above the maximum of ${most}`,
  oneBroker: 'at least one broker is needed',
  manyBrokers: (count: Value, most: Value) =>
    `there are ${count} brokers, but the maximum is ${most}`,
  twice: (broker: Value) => `${broker} is listed twice`,
  brokersNeeded: (most: Value) => `1 to ${most} brokers are needed`,
  namedOnce: 'list each broker only once',
  brokerId: 'a broker ID cannot be negative',
  oneReplica: 'list at least one replica, and each broker only once',
  unknownBroker: (broker: Value) => `broker ${broker} is not in the cluster`,
  oneDelay: 'enter one delay for each broker',
  wholeFrom: (least: Value) => `enter a whole number of at least ${least}`,
});
