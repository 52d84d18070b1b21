import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** NOT_ENOUGH_REPLICAS is retriable, so the record expires before the application sees that error. */
export const scenario = defineScenario({
  id: 'timeout-hides-the-error',
  number: 'K9.3',
  chapter: 'Clients, reassignment and retention',
  title: 'The exception that hides NOT_ENOUGH_REPLICAS',
  summary:
    'The leader rejects every attempt because the ISR is too small, but the application only sees a timeout.',
  level: 'intermediate',
  keywords: [
    'Expiring 1 record(s)',
    'TimeoutException',
    'NotEnoughReplicasException',
    'delivery.timeout.ms',
    'retry.backoff.ms',
    'min.insync.replicas',
    'UnderMinIsrPartitionCount',
    'KIP-91',
    'ms has passed since batch creation',
    'batch expired',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'clients/not-enough-replicas' },
    { of: 'proposal', id: 'KIP-91' },
  ],
  config: {
    ...kafkaCluster(),
    clients: {
      producers: [
        {
          client: 'producer',
          config: { 'request.timeout.ms': 2_000, 'delivery.timeout.ms': 5_000 },
        },
      ],
      consumers: [],
    },
  },
  opensAt: 'rejected',
  start: {
    label: 'start',
    name: 'A 5 s delivery timeout',
    text: 'The topic has min.insync.replicas=2, and the producer uses acks=all. Its delivery.timeout.ms is 5 s instead of the default two minutes.',
  },
  steps: [
    { command: { type: 'shutdown', broker: 2 } },
    { command: { type: 'shutdown', broker: 3 } },
    {
      command: { type: 'advanceClock', ms: 3_000 },
      beat: {
        label: 'alone',
        name: 'Both followers shut down',
        text: 'Brokers 2 and 3 shut down, and the ISR shrinks to {1}. That is below min.insync.replicas.',
        subject: { topics: ['isr', 'minIsr'] },
      },
    },
    { command: { type: 'send', client: 'producer', value: 'a' } },
    {
      command: { type: 'advanceClock', ms: 50 },
      beat: {
        label: 'rejected',
        name: 'The leader rejects “a”',
        text: 'The leader immediately rejects “a” with NOT_ENOUGH_REPLICAS. The error is retriable, so the producer logs a warning and tries again after a backoff.',
        subject: { topics: ['produce', 'isr', 'minIsr'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 5_000 },
      beat: {
        label: 'expired',
        name: 'The record expires',
        text: 'After 5 s of retries, the callback gets a TimeoutException. The exception does not mention the ISR, so it looks like a network problem. The producer’s log and the UnderMinIsrPartitionCount metric show the real cause.',
      },
      question: {
        ask: 'The followers stay down, and the leader rejects every retry. What will the application’s callback get?',
        about: { of: 'callback', value: 'a' },
        choices: [
          { answer: 'TimeoutException' },
          {
            answer: 'NotEnoughReplicasException',
            ifOnly: 'the producer runs out of retries first, for example with retries=0',
          },
          {
            answer: 'acknowledged',
            ifOnly: 'a follower rejoins the ISR before delivery.timeout.ms expires',
          },
        ],
      },
    },
  ],
  checks: [
    { after: 'alone', expect: { isr: [1] } },
    { after: 'rejected', expect: { callbacks: { a: 'pending' }, values: { 1: [] } } },
    {
      after: 'expired',
      expect: {
        callbacks: { a: 'TimeoutException' },
        values: { 1: [] },
        scoreboard: { acknowledged: 0, failed: 1 },
      },
    },
  ],
  breaks: [],
});
