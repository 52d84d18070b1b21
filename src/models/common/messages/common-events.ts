import { messages, type Value } from '#i18n/messages';

/** Sentences for the events that read the same in every model. */
export const commonEvents = messages('common-events', {
  clusterOpened: (leader: Value, epoch: Value, replicas: number) => {
    const all = replicas === 2 ? 'Both' : `All ${replicas}`;
    return `Broker ${leader} is the leader in epoch ${epoch}. ${replicas === 1 ? 'Its log is empty, and it is the only member of the ISR' : `${all} replicas are empty and in the ISR`}.`;
  },
  unknownBroker: (broker: Value) => `Broker ${broker} is not in this cluster.`,
  clockCannotGoBack: 'The clock cannot go backward.',
  notApplicable: (command: Value, reason: Value) =>
    `The “${command}” command cannot run: ${reason}.`,
  recordsRemoved: (values: Value, count: number) =>
    `${values} ${count === 1 ? 'is' : 'are'} removed`,
  noTimePasses: 'The clock stays where it is.',
  timePasses: (duration: Value) =>
    `${duration} ${String(duration).startsWith('1 ') ? 'passes' : 'pass'}.`,
});
