import { because, compare } from '../../../../core/why';
import type { ProduceContent } from '../../protocol';
import type { Sim } from '../../sim';
import type { Alarm } from '../alarm';
import { connect, nextRequestId, sendRequest } from '../network/connections';
import { requestMetadata } from '../network/metadata';
import { CLIENT_RULES } from '../rule-catalogue';
import type { Connection, Producer, SentBatch } from '../state';
import {
  clientsOf,
  producerOf,
  recordOf,
  updateClients,
  updateProducer,
  updateRecord,
} from '../store';
import { dequeue, firstQueued } from './accumulator';
import { acknowledgeRecord } from './callback';
import { hasEarlierBatch, updateSequencing } from './sequencing';

const MAX_IN_FLIGHT = 'max.in.flight.requests.per.connection';
/** How many acks=0 requests fit into a socket that the broker does not read. */
const SOCKET_BUFFER_REQUESTS = 64;

/** Sends the batch at the front of the queue, if it is ready and the leader's connection has room. */
export function sendNextBatch(sim: Sim, name: string, alarm: Alarm): void {
  const producer = producerOf(sim, name);
  const batch = readyBatch(producer, alarm);
  if (batch === null) return;
  const leader = producer.metadata?.leader ?? null;
  if (leader === null) {
    requestMetadata(sim, name);
    return;
  }
  // PC-6: waiting for a connection uses up no retries.
  const connection = connect(sim, name, leader, alarm);
  if (connection === null || connection.requests.length >= producer.settings[MAX_IN_FLIGHT]) return;
  const unread = clientsOf(sim).unconfirmed.filter((one) => one.connection === connection.id);
  if (unread.length >= SOCKET_BUFFER_REQUESTS) requestMetadata(sim, name);
  else send(sim, name, batch, connection);
}

/** Retries come first. The batches behind one that backs off wait too (PC-11). */
function readyBatch(producer: Producer, alarm: Alarm): SentBatch | null {
  const { batches, sequencing, settings, nextSettings } = producer;
  const leaderEpoch = producer.metadata?.leaderEpoch ?? -1;
  // One request at a time keeps the order even when the leader changes.
  if (settings[MAX_IN_FLIGHT] === 1 && batches.some(({ request }) => request !== null)) return null;
  const retry = batches.find(({ request }) => request === null);
  if (retry !== undefined) {
    if (sequencing !== null && hasEarlierBatch(producer, retry)) return null;
    return leaderEpoch > retry.leaderEpoch || alarm.isDue(retry.retryMs) ? retry : null;
  }
  const index = firstQueued(producer);
  if (index === null || nextSettings !== null || sequencing?.unresolved === true) return null;
  if (!alarm.isDue(recordOf(producer, index).createdMs + settings['linger.ms'])) return null;
  const sequence = sequencing?.nextSequence ?? null;
  return { index, sequence, request: null, retryMs: 0, leaderEpoch, renumbered: false };
}

function send(sim: Sim, name: string, batch: SentBatch, connection: Connection): void {
  const producer = producerOf(sim, name);
  const { index, sequence } = batch;
  const { id: record, value, retries } = recordOf(producer, index);
  const { acks } = producer.settings;
  const { broker } = connection;
  const content = produceRequest(producer, batch, connection, nextRequestId(sim));
  const { request } = content;
  if (retries === 0) dequeue(sim, name);
  if (acks === '0') {
    sim.send('client', broker, content);
    const written = { record, request, connection: connection.id };
    updateClients(sim, { unconfirmed: [...clientsOf(sim).unconfirmed, written] });
    const why = because(CLIENT_RULES.success);
    acknowledgeRecord(sim, name, index, { broker, offset: -1, duplicate: false, why });
    return;
  }
  if (retries === 0) {
    updateRecord(sim, name, index, { state: 'sending' });
    updateSequencing(sim, name, { nextSequence: (sequence ?? 0) + 1 });
  }
  const leaderEpoch = producer.metadata?.leaderEpoch ?? -1;
  const sent = { ...batch, request, leaderEpoch, renumbered: false };
  const others = producer.batches.filter((other) => other !== batch);
  updateProducer(sim, name, { batches: [...others, sent] });
  sendRequest(sim, connection, 'Produce', content);
  const limit = producer.settings[MAX_IN_FLIGHT];
  const room = compare('requests in flight', connection.requests.length, '<', MAX_IN_FLIGHT, limit);
  const resend = sequence === null ? CLIENT_RULES.withoutIdempotence : CLIENT_RULES.withIdempotence;
  sim.emit(
    { type: 'RecordSent', client: name, record, value, broker, acks, retries },
    because(retries === 0 ? CLIENT_RULES.inFlight : resend, room),
  );
}

function produceRequest(
  producer: Producer,
  { index, sequence }: SentBatch,
  connection: Connection,
  request: number,
): ProduceContent & { readonly client: string } {
  const { name, settings, sequencing } = producer;
  const { id, value } = recordOf(producer, index);
  const stamp =
    sequencing === null || sequence === null
      ? null
      : { producerId: sequencing.producerId, producerEpoch: sequencing.producerEpoch, sequence };
  return {
    kind: 'Produce',
    request,
    acks: settings.acks,
    acksWord: settings.acks,
    values: [value],
    producer: stamp,
    timeoutMs: settings['request.timeout.ms'],
    client: name,
    connection: connection.id,
    record: id,
  };
}
