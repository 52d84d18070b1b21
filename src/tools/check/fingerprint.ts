// Recognises visited states. A fingerprint covers what the replication protocol decides on: logs, high watermarks,
// the ISR and ELR, every process's view of them, the messages in flight and their order, and the producer's records.
// It leaves out clock readings, counters and background traffic, and keeps only the order of epochs.

import { linkOf } from '#sim/core/view';
import type { Ms } from '#base/ids';
import { batchesAbove, type Batch } from '#sim/core/log';
import { itemsOf } from '#sim/core/summary-list';
import { registrationOf } from '#sim/models/kafka/metadata-image';
import type { Message } from '#sim/models/kafka/protocol';
import {
  brokerState,
  isAlive,
  replicaState,
  type BrokerState,
  type KafkaState,
  type Leading,
  type ReplicaState,
} from '#sim/models/kafka/state';
import { Hash } from './hash';
import { hasJustWritten, isPending, producerOf, recordsOf } from './records';
import { handoverCountdownMs } from './timeline';
import { partitionOf } from '#sim/models/kafka/topics/scope';

/** A 53-bit hash of a state and of `progress`, which says how far its run has come. */
export function fingerprintOf(state: KafkaState, progress: number, recordsMax: number): number {
  const hash = new Hash();
  hash.add(progress);
  hash.add(state.links.length);
  addController(hash, state);
  for (const broker of state.brokers) addBroker(hash, state, broker);
  for (const message of foregroundMessages(state)) addMessage(hash, state, message);
  addProducer(hash, state, recordsMax);
  return hash.finish();
}

function addController(hash: Hash, state: KafkaState): void {
  const { process, image } = state.controller;
  hash.addFlag(process === 'running');
  const partition = partitionOf(state);
  if (partition !== null) {
    const { leader, leaderEpoch, isr, elr, lastKnownLeader, recovering } = partition;
    hash.add(leader);
    hash.addEpoch(leaderEpoch);
    hash.addSet(isr);
    hash.addSet(elr);
    hash.add(lastKnownLeader);
    hash.addFlag(recovering);
  }
  const expiries = state.brokers.map((broker) => sessionExpiry(state, broker));
  for (const { fenced, shuttingDown } of image.brokers) {
    hash.addFlag(fenced);
    hash.addFlag(shuttingDown);
  }
  // Who is fenced first decides whether a dead broker is elected in between.
  for (const own of expiries) {
    hash.add(
      own === null ? null : expiries.filter((other) => other !== null && other < own).length,
    );
  }
}

/** How many session checks a silent broker still survives. Null if it sends heartbeats or is fenced. */
function sessionExpiry(state: KafkaState, broker: BrokerState): number | null {
  const { controller, settings } = state;
  const { brokerId, brokerEpoch } = broker;
  if (controller.process !== 'running') return null;
  if (registrationOf(controller.image, brokerId)?.fenced !== false) return null;
  if (brokerEpoch >= 0 && linkOf(state, brokerId, 'controller') === undefined) return null;
  const contactMs: Ms =
    controller.sessions.find((one) => one.brokerId === brokerId)?.contactMs ?? 0;
  const leftMs = contactMs + settings.brokerSessionTimeoutMs - controller.sessionCheckMs;
  return Math.max(-1, Math.floor(leftMs / (settings.brokerSessionTimeoutMs / 8)));
}

function addBroker(hash: Hash, state: KafkaState, broker: BrokerState): void {
  const { lifecycle, image } = broker;
  const replica = replicaState(state, broker.brokerId);
  const { disk, leading } = replica;
  hash.addText(lifecycle);
  addBatches(hash, batchesAbove(disk.log, 0));
  if (leading !== null || usesFollowerHighWatermark(state)) hash.add(replica.highWatermark);
  if (!isAlive(broker)) return;
  hash.addFlag(isRegistered(state, broker.brokerId, broker.brokerEpoch));
  hash.addFlag(image.offset === state.controller.image.offset);
  hash.add(replica.leader);
  hash.addEpoch(replica.leaderEpoch);
  hash.addFlag(isCurrent(state, replica.partitionEpoch));
  hash.addFlag(replica.alter !== null);
  if (leading !== null) addLeading(hash, state, leading);
  hash.addText(fetcherStatus(state, replica));
  hash.addFlag(replica.fetcher?.sendsEpoch === true);
}

/** Without KIP-101 and KAFKA-7128, a follower's high watermark decides what it truncates and whom it later admits to the ISR. */
function usesFollowerHighWatermark({ settings: { behaviour } }: KafkaState): boolean {
  return behaviour.truncateByHighWatermark || !behaviour.epochStartCheck;
}

function isRegistered(state: KafkaState, broker: number, brokerEpoch: number | null): boolean {
  return registrationOf(state.controller.image, broker)?.brokerEpoch === brokerEpoch;
}

function isCurrent(state: KafkaState, partitionEpoch: number | undefined): boolean {
  return partitionOf(state)?.partitionEpoch === partitionEpoch;
}

function addLeading(hash: Hash, state: KafkaState, leading: Leading): void {
  hash.add(leading.epochStartOffset);
  hash.addSet(leading.isr);
  hash.addSet(leading.proposal?.isr ?? []);
  for (const { brokerId, logEndOffset, brokerEpoch } of leading.remotes) {
    hash.add(logEndOffset);
    hash.addFlag(isRegistered(state, brokerId, brokerEpoch));
  }
  hash.add(leading.waiters.size);
  for (const { requiredOffset } of itemsOf(leading.waiters)) hash.add(requiredOffset);
}

/** `stalled`: the request or its response was lost, and the follower waits for its socket timeout. */
export function fetcherStatus(
  state: KafkaState,
  { fetcher, brokerId }: ReplicaState,
): 'none' | 'failed' | 'unreachable' | 'backoff' | 'stalled' | 'fetching' {
  if (fetcher === null) return 'none';
  if (fetcher.failed) return 'failed';
  const leader = brokerState(state, fetcher.leader);
  if (!isAlive(leader) || linkOf(state, brokerId, fetcher.leader) !== undefined) {
    return 'unreachable';
  }
  if (fetcher.inFlight === null) return (fetcher.dueMs ?? 0) > state.nowMs ? 'backoff' : 'fetching';
  const { id } = fetcher.inFlight;
  const isUnderWay =
    replicaState(state, fetcher.leader).leading?.parked.some(({ request }) => request.id === id) ===
      true ||
    state.inFlight.some(({ messages }) =>
      itemsOf(messages).some(
        ({ content }) =>
          'request' in content && typeof content.request === 'object' && content.request.id === id,
      ),
    );
  return isUnderWay ? 'fetching' : 'stalled';
}

function addBatches(hash: Hash, batches: readonly Batch[]): void {
  hash.add(batches.length);
  for (const { record = null, leaderEpoch } of batches) {
    hash.add(record);
    hash.addEpoch(leaderEpoch);
  }
}

/** In the order of their arrival. */
function foregroundMessages(state: KafkaState): readonly Message[] {
  const found: Message[] = [];
  for (const { messages } of state.inFlight) {
    for (const message of itemsOf(messages)) if (!isBackground(state, message)) found.push(message);
  }
  if (found.length < 2) return found;
  return found.sort((one, other) => (one.dueMs ?? 0) - (other.dueMs ?? 0) || one.id - other.id);
}

/** Heartbeats, metadata refreshes, rejections that only cause a retry, and fetches or their responses that tell the receiver nothing new. */
function isBackground(state: KafkaState, { to, content }: Message): boolean {
  if (content.kind === 'Fetch' && typeof to === 'number') {
    const { follower, fetchOffset } = content.request;
    const remote = replicaState(state, to).leading?.remotes.find(
      ({ brokerId }) => brokerId === follower,
    );
    return !isAlive(brokerState(state, to)) || remote?.logEndOffset === fetchOffset;
  }
  if (content.kind === 'FetchReply' && typeof to === 'number') {
    const { error, diverging, batches, highWatermark } = content.reply;
    const isEmpty = error === null && diverging === null && batches.length === 0;
    if (!isEmpty || !usesFollowerHighWatermark(state)) return isEmpty;
    return highWatermark === replicaState(state, to).highWatermark;
  }
  if (content.kind === 'ProduceReply') return content.error !== null;
  return BACKGROUND.has(content.kind);
}

const BACKGROUND: ReadonlySet<Message['content']['kind']> = new Set([
  'Heartbeat',
  'HeartbeatReply',
  'ClientMetadata',
  'ClientMetadataReply',
  'BrokerRegistration',
  'BrokerRegistrationReply',
]);

function addMessage(hash: Hash, state: KafkaState, { from, to, content }: Message): void {
  hash.addText(content.kind);
  hash.add(typeof from === 'number' ? from : null);
  hash.add(typeof to === 'number' ? to : null);
  if (content.kind === 'Produce') hash.add(content.record ?? null);
  else if (content.kind === 'Fetch') {
    hash.add(content.request.fetchOffset);
    hash.addEpoch(content.request.leaderEpoch);
  } else if (content.kind === 'FetchReply') {
    addBatches(hash, content.reply.batches);
    if (usesFollowerHighWatermark(state)) hash.add(content.reply.highWatermark);
    hash.add(content.reply.diverging?.endOffset ?? null);
    hash.addText(content.reply.error ?? '');
  } else if (content.kind === 'Metadata') {
    const partition = partitionOf(state, content.image);
    hash.add(partition?.leader ?? null);
    hash.addSet(partition?.isr ?? []);
    hash.addFlag(isCurrent(state, partition?.partitionEpoch));
  } else if ('error' in content) hash.addText(content.error ?? '');
}

function addProducer(hash: Hash, state: KafkaState, recordsMax: number): void {
  const records = recordsOf(state);
  for (const record of records)
    hash.add(isPending(record) ? null : Number(record.state === 'acknowledged'));
  if (records.length < recordsMax) {
    hash.addFlag(hasJustWritten(state));
    hash.add(handoverCountdownMs(state));
  } else if (!records.some(isPending)) return;
  const { metadata, sequencing } = producerOf(state);
  hash.add(metadata[0]?.leader ?? null);
  hash.add(sequencing[0]?.producerEpoch ?? null);
}
