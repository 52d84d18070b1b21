import { because, compareKnown, knownOrNull, type Why } from '../../../../core/why';
import type { Sim } from '../../sim';
import { CLIENT_RULES } from '../rule-catalogue';
import type { Producer, SentBatch, Sequencing } from '../state';
import { clientsOf, producerOf, updateClients, updateProducer } from '../store';

/** PC-14: gives an idempotent producer a new id, with epoch 0. */
export function initProducerId(sim: Sim, name: string): void {
  if (!producerOf(sim, name).settings['enable.idempotence']) {
    updateProducer(sim, name, { sequencing: null });
    return;
  }
  const { nextProducerId: producerId } = clientsOf(sim);
  updateClients(sim, { nextProducerId: producerId + 1 });
  updateProducer(sim, name, {
    sequencing: {
      producerId,
      producerEpoch: 0,
      nextSequence: 0,
      lastAcknowledged: -1,
      unresolved: false,
    },
  });
}

/** Does nothing without idempotence. */
export function updateSequencing(sim: Sim, name: string, change: Partial<Sequencing>): void {
  const { sequencing } = producerOf(sim, name);
  if (sequencing !== null) updateProducer(sim, name, { sequencing: { ...sequencing, ...change } });
}

export function hasEarlierBatch({ batches }: Producer, batch: SentBatch): boolean {
  return batches.some(({ index }) => index < batch.index);
}

/** Starts a new producer epoch, and renumbers the unfinished batches from 0. */
export function bumpEpoch(sim: Sim, name: string, why: Why): void {
  const { sequencing, batches } = producerOf(sim, name);
  if (sequencing === null) return;
  const producerEpoch = sequencing.producerEpoch + 1;
  updateProducer(sim, name, {
    batches: batches
      .toSorted((one, other) => one.index - other.index)
      .map((batch, sequence) => ({ ...batch, sequence, renumbered: true })),
  });
  updateSequencing(sim, name, {
    producerEpoch,
    nextSequence: batches.length,
    lastAcknowledged: -1,
    unresolved: false,
  });
  sim.emit({ type: 'ProducerEpochBumped', client: name, producerEpoch }, why);
}

/** PC-15: once all numbered batches have finished, numbering continues only if the last one was acknowledged. */
export function resolveSequence(sim: Sim, name: string): void {
  const { sequencing, batches } = producerOf(sim, name);
  if (sequencing?.unresolved !== true || batches.length > 0) return;
  const { lastAcknowledged, nextSequence } = sequencing;
  const complete = compareKnown(
    'last acknowledged sequence',
    knownOrNull(lastAcknowledged),
    '=',
    'last sequence sent',
    nextSequence - 1,
  );
  if (complete.holds) updateSequencing(sim, name, { unresolved: false });
  else bumpEpoch(sim, name, because(CLIENT_RULES.afterExpiry, complete));
}
