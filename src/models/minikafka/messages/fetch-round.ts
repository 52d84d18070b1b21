import { messages, type Value } from '#i18n/messages';

/** Event sentences about a fetch round in MiniKafka. */
export const fetchRound = messages('fetch-round', {
  nothingNew: (broker: Value, offset: Value) =>
    `Broker ${broker} fetches from offset ${offset} and gets no records. Its last fetch time is updated.`,
  fetches: (broker: Value, values: Value, offset: Value) =>
    `Broker ${broker} fetches ${values} from offset ${offset}.`,
  fetchFails: (broker: Value, values: Value, offset: Value) =>
    `Broker ${broker} fetches ${values} from offset ${offset}. The fetch then fails, so its last fetch time is not updated.`,
  byteLimitReached: (broker: Value, values: Value, offset: Value) =>
    `Broker ${broker} fetches ${values} from offset ${offset}. The fetch size limit leaves the rest for a later round.`,
  beyondLeader: (broker: Value, offset: Value, leader: Value, end: Value) =>
    `Broker ${broker} fetches from offset ${offset}, but broker ${leader}’s log ends at offset ${end}.`,
  endsBelowHighWatermark: (broker: Value, highWatermark: Value, end: Value) =>
    `Broker ${broker} cannot truncate to the high watermark (${highWatermark}). Its log ends at offset ${end}.`,
  highWatermarkInsideBatch: (broker: Value, highWatermark: Value) =>
    `Broker ${broker} cannot truncate to the high watermark (${highWatermark}), which falls inside a batch.`,
  notContiguous: (broker: Value, start: Value, end: Value) =>
    `Broker ${broker} cannot append a batch starting at offset ${start} because its LEO is ${end}.`,
  roundEnds: 'The fetch round ends without an ISR refresh.',
  roundEndsBefore: (brokers: Value) =>
    `The fetch round ends before ${brokers} can fetch, and the ISR is not refreshed.`,
});
