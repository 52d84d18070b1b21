import { messages, type Value } from '../../../i18n/messages';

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
  recordsHint: 'Separate records of one batch by commas.',
  acksOne: '1: the leader alone',
  acksZero: '0: no answer wanted',
  producerIncomplete: 'an idempotent producer needs id, epoch and first sequence',
  producerIdLabel: 'Producer id',
  producerHint: 'Fill all three for an idempotent producer.',
  producerEpochLabel: 'Producer epoch',
  sequenceLabel: 'First sequence',
  readName: 'read',
  inLeaderEpoch: (epoch: Value) => `, in leader epoch ${epoch}`,
  afterEpoch: (epoch: Value) => `, after a record of epoch ${epoch}`,
  read: (offset: Value, fields: Value, most: number | null, broker: Value | null) => {
    const records = most === null ? '' : ` at most ${most} ${most === 1 ? 'record' : 'records'}`;
    return `Read${records} from offset ${offset}${broker === null ? '' : ` of broker ${broker}`}${fields}.`;
  },
  offsetLabel: 'From offset',
  maxRecordsLabel: 'At most (0: no limit)',
  advanceClockName: 'advance clock',
  advanceClock: (time: Value) => `Advance the clock by ${time}.`,
  millisecondsLabel: 'Milliseconds',
  brokerLabel: 'Broker',
});
