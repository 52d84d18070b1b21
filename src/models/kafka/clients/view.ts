import type {
  ClientsView,
  ConsumerClientView,
  ProducedRecordView,
  ProducerClientView,
} from '../../../core/clients-view';
import type { Ms } from '../../../core/ids';
import { CLIENT_RECORDS_SHOWN } from '../../../core/limits';
import { isLost, scoreboardOf, talliedRecord, type Tally } from '../../../core/tally';
import { at, slice } from '../../../core/vector';
import { isPolling, phaseOf } from './consumer/position';
import { pendingCount } from './producer/accumulator';
import { oldestBuffered } from './producer/delivery-timeout';
import type { ClientsState, Consumer, Producer, ProducerRecord } from './state';

/** The lists that were made last. Most frames change no client, and share them. */
let known: (Pick<ClientsState, 'all' | 'tally'> & Omit<ClientsView, 'scoreboard'>) | null = null;

export function clientsView({ all, tally }: ClientsState, nowMs: Ms): ClientsView {
  if (known?.all !== all || known.tally !== tally) {
    known = {
      all,
      tally,
      producers: all
        .filter((one) => one.role === 'producer')
        .map((one) => producerView(one, tally)),
      consumers: all.filter((one) => one.role === 'consumer').map(consumerView),
    };
  }
  const { producers, consumers } = known;
  return { producers, consumers, scoreboard: scoreboardOf(tally, nowMs) };
}

function recordView(record: ProducerRecord, tally: Tally): ProducedRecordView {
  return isLost(talliedRecord(tally, record.id)) ? { ...record, state: 'lost' } : record;
}

function producerView(producer: Producer, tally: Tally): ProducerClientView {
  const { name, config, metadata, intervalMs, records, lastFailure } = producer;
  const newest = slice(records, records.size - CLIENT_RECORDS_SHOWN);
  return {
    name,
    config,
    settings: producer.nextSettings ?? producer.settings,
    leader: metadata?.leader ?? null,
    leaderEpoch: metadata?.leaderEpoch ?? null,
    intervalMs,
    records: newest.map((record) => recordView(record, tally)),
    oldestPending: at(records, oldestBuffered(producer) ?? producer.firstBlocked) ?? null,
    pending: pendingCount(producer),
    lastFailure: at(records, lastFailure ?? -1) ?? null,
  };
}

function consumerView(consumer: Consumer): ConsumerClientView {
  const { name, config, settings, metadata, polling, position, records, read, exception } =
    consumer;
  const resting = exception === null ? 'idle' : 'failed';
  return {
    name,
    config,
    settings,
    leader: metadata?.leader ?? null,
    leaderEpoch: metadata?.leaderEpoch ?? null,
    polling,
    state: isPolling(consumer) ? phaseOf(consumer) : resting,
    position: position?.offset ?? null,
    records,
    read,
    exception,
  };
}
