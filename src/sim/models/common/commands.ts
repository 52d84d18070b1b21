import * as v from 'valibot';
import { BATCH_RECORDS_MAX, PRODUCER_NAME_MAX } from '#base/limits';
import type { ClusterView } from '#sim/core/view';
import { milliseconds, quoted } from '#base/i18n/words';
import { brokerId, list, recordValue, signed, text, whole } from '#base/input/schemas';
import { defineCommand, type FormContext, type InputHints } from './command-definition';
import t from '#texts/common-commands';
import { partitionEntries, recordEntries } from './target';

/** The commands that every model has. A model adds its form, and ignores fields it has no use for, except a target. */

/** A producer's request with one batch. */
export const produce = defineCommand({
  // Sends one produce request with one batch, without retries.
  schema: v.strictObject({
    type: v.literal('produce'),
    /** `all`, `1` or `0`. A file may leave it out for `all`. */
    acks: text(PRODUCER_NAME_MAX),
    /** The records of the batch. */
    values: list(recordValue, BATCH_RECORDS_MAX),
    /** In MiniKafka, the leader epoch that the request carries. */
    leaderEpoch: v.exactOptional(signed),
    /** Makes the request idempotent. */
    producer: v.exactOptional(
      v.strictObject({ producerId: signed, producerEpoch: signed, sequence: signed }),
    ),
    /** In Kafka, where it is sent. By default, that is the registered leader. */
    broker: v.exactOptional(brokerId),
    /** In Kafka, the producer's request.timeout.ms, 30 s by default. */
    timeoutMs: v.exactOptional(signed),
    ...recordEntries,
  }),
  scope: 'partition',
  name: () => t().produceName,
  describe({ acks, values, leaderEpoch, producer, broker, timeoutMs }) {
    const records = values.length === 0 ? t().emptyBatch : quoted(values);
    const fields = [
      `acks=${acks}`,
      leaderEpoch === undefined ? '' : t().withLeaderEpoch(leaderEpoch),
      producer === undefined
        ? ''
        : t().withProducer(producer.producerId, producer.producerEpoch, producer.sequence),
      timeoutMs === undefined ? '' : t().withTimeout(milliseconds(timeoutMs)),
    ];
    return t().produce(records, fields.join(''), broker ?? null);
  },
  icon: () => 'send',
});

/** Offered in turn, so that records can be told apart. */
const RECORD_VALUES = 'xyzwvutsrqp';

/** The value to offer after this many produce requests. It is a capital beside simulated producers, which use a to z. */
export function nextRecordValue(
  produced: number,
  { clients }: Pick<ClusterView, 'clients'>,
): string {
  const value = RECORD_VALUES.charAt(produced % RECORD_VALUES.length);
  return clients === undefined ? value : value.toUpperCase();
}

/** The first inputs of a produce form. `acksAll` says what acks=all waits for in this model. */
export function batchInputs({ produced, view }: FormContext, acksAll: string) {
  return {
    values: {
      label: t().recordsLabel,
      start: nextRecordValue(produced, view),
      hint: t().recordsHint,
    },
    acks: {
      label: 'acks',
      start: 'all',
      choices: [
        { value: 'all', label: acksAll },
        { value: '1', label: t().acksOne },
        { value: '0', label: t().acksZero },
      ],
    },
  };
}

/** The inputs that make a produce request idempotent. */
export function producerInputs(bounds: Pick<InputHints, 'min'> = {}) {
  const each = { ...bounds, missing: t().producerIncomplete };
  return {
    'producer.producerId': { ...each, label: t().producerIdLabel, hint: t().producerHint },
    'producer.producerEpoch': { ...each, label: t().producerEpochLabel },
    'producer.sequence': { ...each, label: t().sequenceLabel },
  };
}

/** A consumer's read. */
export const read = defineCommand({
  // Sends one read request, which returns at once even if there are no records.
  schema: v.strictObject({
    type: v.literal('read'),
    /** The first offset to read. A file may leave it out for 0. */
    offset: signed,
    /** The most records to return, or 0 for no limit. A file may leave it out for 0. */
    max: signed,
    /** Absent: the broker that the model chooses. */
    broker: v.exactOptional(brokerId),
    /** The leader epoch that the consumer knows. */
    leaderEpoch: v.exactOptional(signed),
    /** The epoch of the consumer's last record, by which the broker detects truncation. */
    lastFetchedEpoch: v.exactOptional(signed),
    ...partitionEntries,
  }),
  scope: 'partition',
  name: () => t().readName,
  describe({ offset, max, broker, leaderEpoch, lastFetchedEpoch }) {
    const fields = [
      leaderEpoch === undefined ? '' : t().inLeaderEpoch(leaderEpoch),
      lastFetchedEpoch === undefined ? '' : t().afterEpoch(lastFetchedEpoch),
    ];
    return t().read(offset, fields.join(''), max > 0 ? max : null, broker ?? null);
  },
});

/** The first inputs of a read form. */
export function rangeInputs(bounds: Pick<InputHints, 'min'> = {}) {
  return {
    offset: { ...bounds, label: t().offsetLabel, start: 0 },
    max: { ...bounds, label: t().maxRecordsLabel, start: 0 },
  };
}

const DUE_NAME_MAX = 80;

export const advanceClock = defineCommand({
  // Runs the clock. In Kafka, messages arrive and timers fire only while the clock runs.
  schema: v.strictObject({
    type: v.literal('advanceClock'),
    ms: signed,
    /** Of the messages and timers that are due in the last ms, only this many happen; absent: all. */
    stopAfter: v.exactOptional(whole(1)),
    /** Messages and timers that stay due in the last ms, each with its receiver, such as `FetchReply@2`. A replay sets this. */
    leaves: v.exactOptional(v.array(text(DUE_NAME_MAX))),
    /** Marks a stretch of live play, which can be hours long. MiniKafka runs its workload only then. */
    live: v.exactOptional(v.literal(true)),
  }),
  name: () => t().advanceClockName,
  describe: ({ ms }) => t().advanceClock(milliseconds(ms)),
});

/** The input of an advanceClock form. */
export function durationInput(bounds: Pick<InputHints, 'max'> = {}) {
  return { ms: { ...bounds, label: t().millisecondsLabel, start: 5000, min: 0 } };
}

/** The only input of a command about one broker. The first broker usually leads, so the form starts with the last. */
export function brokerInput({ view }: FormContext) {
  return { broker: { label: t().brokerLabel, start: view.brokers.at(-1)?.brokerId } };
}
