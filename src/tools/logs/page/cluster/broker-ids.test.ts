import { expect, test } from 'vitest';
import { brokersTyped } from './broker-ids';

test.each([
  ['1, 4', { brokers: [1, 4] }],
  [' 1 – 7;1001 ', { brokers: [1, 4, 7, 1001] }],
  ['１，４、７', { brokers: [1, 4, 7] }],
  ['4-1', { brokers: [1, 4] }],
  ['1, 5', { problem: 'noSuchBroker', word: '5' }],
  ['kafka-1', { problem: 'notAnId', word: 'kafka-1' }],
  [' ', { problem: 'notAnId', word: '' }],
])('%j', (text, expected) => {
  expect(brokersTyped(text, [1, 4, 7, 1001])).toEqual(expected);
});
