import { messages, type Value } from '#i18n/messages';

/** Names, descriptions and form texts of the commands that every model has. */
export const commonCommands = messages('common-commands', {
  produceName: 'produce',
  emptyBatch: 'an empty batch',
  withLeaderEpoch: (epoch: Value) => `, leader epoch ${epoch}`,
  withProducer: (producer: Value, epoch: Value, sequence: Value) =>
    `, producer ${producer}, producer epoch ${epoch}, sequence ${sequence}`,
  withTimeout: (time: Value) => `, a timeout of ${time}`,
  produce: (records: Value, fields: Value, broker: Value | null) =>
    `Produce ${records}${broker === null ? '' : ` to broker ${broker}`} with ${fields}.`,
  recordsLabel: 'Records',
  recordsHint: 'Separate the records in a batch with commas.',
  acksOne: '1: the leader only',
  acksZero: '0: no response',
  producerIncomplete: 'an idempotent producer needs an ID, an epoch and a first sequence number',
  producerIdLabel: 'Producer id',
  producerHint: 'Fill in all three fields for an idempotent producer.',
  producerEpochLabel: 'Producer epoch',
  sequenceLabel: 'First sequence',
  readName: 'read',
  inLeaderEpoch: (epoch: Value) => `, in leader epoch ${epoch}`,
  afterEpoch: (epoch: Value) => `, with last fetched epoch ${epoch}`,
  read: (offset: Value, fields: Value, most: number | null, broker: Value | null) => {
    const records = most === null ? '' : ` up to ${most} ${most === 1 ? 'record' : 'records'}`;
    return `Read${records} from offset ${offset}${broker === null ? '' : ` on broker ${broker}`}${fields}.`;
  },
  offsetLabel: 'From offset',
  maxRecordsLabel: 'Maximum records (0: no limit)',
  advanceClockName: 'advance clock',
  advanceClock: (time: Value) => `Advance the clock by ${time}.`,
  millisecondsLabel: 'Milliseconds',
  brokerLabel: 'Broker',
});
