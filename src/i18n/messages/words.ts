import { messages, type Value } from '../messages';

const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine'];

/** Parts that sentences share: lists, brokers, offsets, processes. */
export const words = messages('words', {
  begin: (text: Value) => `${text}`.charAt(0).toUpperCase() + `${text}`.slice(1),
  both: (one: Value, other: Value) => `${one} ${other}`,
  comma: ', ',
  stop: '.',
  and: (list: Value, last: Value) => `${list} and ${last}`,
  andMore: (list: Value, left: Value) => `${list} and ${left} more`,
  broker: (broker: Value) => `broker ${broker}`,
  brokers: (list: Value) => `brokers ${list}`,
  offset: (offset: Value) => `offset ${offset}`,
  offsets: (from: Value, last: Value) => `offsets ${from} to ${last}`,
  partitions: (count: number) => `${NUMBERS[count] ?? count} partitions`,
  aClient: 'a client',
  theController: 'the controller',
  request: (api: Value) => `${api} request`,
  response: (api: Value) => `${api} response`,
  metadataUpdate: 'Metadata update',
});
