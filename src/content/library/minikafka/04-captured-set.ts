import { defineScenario } from '#lessons/scenario';

/**
 * Based on the recorded runs acks-all-captured-set-outlives-removal and acks-all-younger-waiter-may-finish-first.
 * Some fetch rounds include only broker 2, because a full round would let the removed follower catch up.
 */
export const scenario = defineScenario({
  id: 'captured-set',
  number: '6.4',
  chapter: 'MiniKafka: ISR and fencing',
  title: 'acks=all waits for the ISR captured at append time',
  summary:
    'In MiniKafka, an acks=all request keeps waiting for a follower even after that follower has left the ISR.',
  level: 'intermediate',
  keywords: [
    'captured set',
    'AckWaiter',
    'producer stuck',
    'acknowledgement order',
    'request timeout',
  ],
  modelId: 'minikafka',
  config: {
    brokers: [1, 2, 3],
    minInsyncReplicas: 2,
    replicaLagMaxOffsets: 0,
    replicaLagTimeMaxMs: 10_000,
    replicaFetchMaxBytes: 1_048_576,
    startMs: 0,
  },
  opensAt: 'readable',
  start: {
    label: 'start',
    name: 'Three replicas are in sync',
    text: 'All three replicas are in the ISR. A write with acks=all waits for specific brokers, not for a number of copies. This scenario shows which brokers those are in MiniKafka.',
  },
  steps: [
    {
      command: { type: 'produce', acks: 'all', values: ['a'] },
      beat: {
        label: 'capture',
        name: 'The request captures the ISR',
        text: 'The leader appends “a”, and the request captures the current ISR, {1, 2, 3}. The request waits until all three brokers have the record, even if the ISR changes in the meantime.',
      },
    },
    {
      command: { type: 'removeFromIsr', broker: 3 },
      beat: {
        label: 'remove',
        name: 'Broker 3 leaves the ISR',
        text: 'Broker 3 leaves the ISR, but the request keeps waiting for it. The two remaining members satisfy min.insync.replicas, so the request does not fail.',
      },
    },
    {
      command: { type: 'fetchFollowers', only: [2] },
      beat: {
        label: 'readable',
        name: '“a” is committed',
        text: 'Broker 2 fetches “a”, and the high watermark advances to 1. Both ISR members have the record, so consumers can read it. The producer is still waiting for broker 3.',
      },
      question: {
        ask: 'Only broker 2 fetches. What is the high watermark afterwards?',
        about: { of: 'highWatermark' },
        choices: [
          {
            answer: 0,
            ifOnly: 'the high watermark depends on the captured set instead of the current ISR',
          },
          { answer: 1 },
        ],
      },
    },
    {
      command: { type: 'read', offset: 0, max: 10 },
      beat: {
        label: 'read',
        name: 'A consumer reads “a”',
        text: 'A consumer reads “a” before the producer gets its acknowledgement. Kafka acknowledges acks=all writes when the high watermark passes them, so it would have responded by now.',
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['b'] },
      beat: {
        label: 'younger',
        name: '“b” captures a smaller ISR',
        text: 'The leader appends “b”, and this request captures the smaller ISR, {1, 2}. Two requests are now waiting for different sets of brokers.',
      },
    },
    {
      command: { type: 'fetchFollowers', only: [2] },
      beat: {
        label: 'overtakes',
        name: '“b” is acknowledged first',
        text: 'The leader acknowledges “b” while the earlier write of “a” is still waiting. Only the earlier request needs broker 3, which has not fetched anything. In MiniKafka, requests can complete out of order.',
      },
      question: {
        ask: 'Again, only broker 2 fetches. What is the status of the request for “b” afterwards?',
        about: { of: 'request', sentAt: 'younger' },
        choices: [
          { answer: 'acknowledged' },
          {
            answer: 'pending',
            ifOnly: 'requests have to complete in order, so that “b” waits for “a”',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 10_000 },
      beat: {
        label: 'no time-out',
        name: 'The request never times out',
        text: 'Ten seconds pass, and the first request is still waiting. MiniKafka has no request timeout. Kafka would eventually fail the request with REQUEST_TIMED_OUT.',
        subject: { topics: ['producer'] },
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'complete',
        name: '“a” is acknowledged',
        text: 'Broker 3 finally fetches, and the leader acknowledges “a”. Every broker in the captured set now has the record.',
        subject: { topics: ['fetchResponse', 'produce'] },
      },
      question: {
        ask: 'Now every follower fetches. Which brokers are in the ISR afterwards?',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2], ifOnly: 'a manual removal still applies after the next ISR refresh' },
          { answer: [1, 2, 3] },
        ],
      },
    },
  ],
  checks: [
    { after: 'capture', expect: { outcome: 'waiting', highWatermark: 0 } },
    { after: 'remove', expect: { isr: [1, 2], promises: { pending: 1, unknown: 0 } } },
    { after: 'readable', expect: { highWatermark: 1, promises: { pending: 1 } } },
    { after: 'read', expect: { readValues: ['a'] } },
    { after: 'younger', expect: { outcome: 'waiting', promises: { pending: 2 } } },
    {
      after: 'overtakes',
      expect: { highWatermark: 2, isr: [1, 2], promises: { pending: 1, acknowledged: 1 } },
    },
    { after: 'no time-out', expect: { promises: { pending: 1 } } },
    { after: 'complete', expect: { isr: [1, 2, 3], promises: { pending: 0, acknowledged: 2 } } },
  ],
  breaks: [],
});
