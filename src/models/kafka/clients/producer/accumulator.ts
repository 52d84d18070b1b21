import type { RecordValue } from '../../../../core/log';
import { countSend } from '../../../../core/tally';
import { append, at } from '../../../../core/vector';
import { because, compare } from '../../../../core/why';
import type { Sim } from '../../sim';
import type { Alarm } from '../alarm';
import { CLIENT_RULES } from '../rule-catalogue';
import type { Producer, ProducerRecord } from '../state';
import {
  clientsOf,
  producerOf,
  recordOf,
  updateClients,
  updateProducer,
  updateRecord,
} from '../store';
import { failRecord } from './callback';

/** A batch takes at least this many bytes of the buffer, whatever batch.size is. */
const BATCH_BYTES_MIN = 100;

/** How many batches fit into buffer.memory. */
function capacityOf({ settings }: Producer): number {
  return Math.floor(settings['buffer.memory'] / Math.max(BATCH_BYTES_MIN, settings['batch.size']));
}

function hasRoom(producer: Producer): boolean {
  return producer.metadata !== null && producer.buffered < capacityOf(producer);
}

export function pendingCount({ buffered, records, firstBlocked }: Producer): number {
  return buffered + records.size - firstBlocked;
}

/** The index of the record at the front of the queue, or null. */
export function firstQueued({ firstUnsent, firstBlocked }: Producer): number | null {
  return firstUnsent < firstBlocked ? firstUnsent : null;
}

/** Removes the front of the queue, and any records behind it that failed while they were blocked. */
export function dequeue(sim: Sim, name: string): void {
  const { records, firstUnsent } = producerOf(sim, name);
  let next = firstUnsent + 1;
  while (at(records, next)?.state === 'failed') next += 1;
  updateProducer(sim, name, { firstUnsent: next });
}

/** PC-3: the application calls send(). Returns the record's index. */
export function callSend(sim: Sim, name: string, value: RecordValue): number {
  const { tally, all } = clientsOf(sim);
  const producer = producerOf(sim, name);
  const { records } = producer;
  const record: ProducerRecord = {
    id: tally.records.size,
    value,
    state: 'blocked',
    retries: 0,
    offset: null,
    exception: null,
    brokerError: null,
    createdMs: sim.nowMs,
  };
  updateClients(sim, { tally: countSend(tally, all.indexOf(producer), value, sim.nowMs) });
  updateProducer(sim, name, { records: append(records, record) });
  if (producer.firstBlocked === records.size && hasRoom(producer)) admit(sim, name);
  return records.size;
}

export function reportQueued(sim: Sim, name: string, index: number, rule: string): void {
  const producer = producerOf(sim, name);
  const { id: record, value, state } = recordOf(producer, index);
  const blocked = state === 'blocked';
  const ahead = pendingCount(producer) - 1;
  const room = compare('earlier batches', ahead, '<', 'buffer capacity', capacityOf(producer));
  sim.emit(
    { type: 'RecordQueued', client: name, record, value, ahead, blocked },
    because(blocked ? CLIENT_RULES.send : rule, room),
  );
}

function admit(sim: Sim, name: string): void {
  const { firstBlocked, buffered } = producerOf(sim, name);
  updateRecord(sim, name, firstBlocked, { state: 'queued', createdMs: sim.nowMs });
  updateProducer(sim, name, { firstBlocked: firstBlocked + 1, buffered: buffered + 1 });
}

/** PC-3: a blocked send() returns when the topic is known and the buffer has room, or fails after max.block.ms. */
export function unblockSend(sim: Sim, name: string, alarm: Alarm): void {
  const producer = producerOf(sim, name);
  const { records, firstBlocked: index, firstUnsent, settings, metadata } = producer;
  const record = at(records, index);
  if (record === undefined) return;
  if (hasRoom(producer)) {
    admit(sim, name);
    return;
  }
  const limitMs = settings['max.block.ms'];
  if (!alarm.isDue(record.createdMs + limitMs)) return;
  updateProducer(sim, name, { firstBlocked: index + 1 });
  if (firstUnsent === index) dequeue(sim, name);
  const late = compare('time waited', sim.nowMs - record.createdMs, '>=', 'max.block.ms', limitMs);
  failRecord(sim, name, index, {
    reason: 'maxBlock',
    exception: metadata === null ? 'TimeoutException' : 'BufferExhaustedException',
    why: because(CLIENT_RULES.send, late),
  });
}
