import { messages, type Value } from '../../../i18n/messages';

/** Sentences for the events that read the same in every model. */
export const commonEvents = messages('common-events', {
  clusterOpened: (leader: Value, epoch: Value, replicas: number) => {
    const all = replicas === 2 ? 'both' : `all ${replicas}`;
    return `Broker ${leader} leads in epoch ${epoch}; ${
      replicas === 1
        ? 'its replica is empty and alone in the ISR'
        : `${all} replicas are empty and in the ISR`
    }.`;
  },
  clockStays: (at: Value) => `The clock stays at ${at}.`,
  clockMoves: (from: Value, to: Value) => `The clock moves from ${from} to ${to}.`,
  unknownBroker: (broker: Value) => `Broker ${broker} is not in this cluster.`,
  clockCannotGoBack: 'The clock cannot move back.',
  notApplicable: (command: Value, reason: Value) =>
    `The command “${command}” does not apply: ${reason}.`,
  recordsRemoved: (values: Value, count: number) =>
    `${values} ${count === 1 ? 'is' : 'are'} removed`,
});
