import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Rules FF-6, SH-2, HW-2. Each fetch returns one batch (replica.fetch.max.bytes is tiny) and takes 1.5 s. */
export const scenario = defineScenario({
  id: 'always-behind',
  number: 'K2.8',
  chapter: 'Leaving the ISR',
  title: 'A follower that keeps fetching can still leave the ISR',
  summary:
    'A slow follower fetches continuously but is removed from the ISR anyway. What matters is how long ago it was last caught up.',
  level: 'intermediate',
  keywords: [
    'slow follower',
    'replica lag',
    'traffic burst',
    'under-replicated',
    'IsrShrinksPerSec',
    'replica.lag.time.max.ms',
    'replica.fetch.max.bytes',
    'replica.lag.max.messages',
    'KIP-16',
    'follower cannot keep up',
    'high throughput',
  ],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KIP-16' }],
  config: { ...kafkaCluster({ lagMs: 4_000 }), replicaFetchMaxBytes: 100 },
  opensAt: 'burst',
  start: {
    label: 'start',
    name: 'Lag limit of 4 s',
    text: 'Here replica.lag.time.max.ms is 4 s, so the leader checks for lagging followers every 2 s. Each fetch returns only one batch, because replica.fetch.max.bytes is set very low.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 600 } },
    {
      command: { type: 'setLink', from: 1, to: 3, state: 'open', delayMs: 1_500 },
      beat: {
        label: 'slow',
        name: 'Link to broker 3 slows down',
        text: 'After “a” is committed, fetch responses start taking 1.5 s to reach broker 3.',
      },
    },
    { command: { type: 'produce', acks: '1', values: ['b'] } },
    { command: { type: 'produce', acks: '1', values: ['c'] } },
    { command: { type: 'produce', acks: '1', values: ['d'] } },
    { command: { type: 'produce', acks: '1', values: ['e'] } },
    { command: { type: 'produce', acks: '1', values: ['f'] } },
    {
      command: { type: 'advanceClock', ms: 20 },
      beat: {
        label: 'burst',
        name: 'Five batches arrive',
        text: 'Five batches arrive in a burst, and broker 3 falls five records behind. Broker 2 copies them within 20 ms. Broker 3 will need five slow fetches, but it stays in the ISR for now.',
        subject: { topics: ['produce', 'lag'] },
      },
      question: {
        ask: 'Five more records are about to reach brokers 1 and 2, but not broker 3. What will the ISR be right after that?',
        corrects: 'M21',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2, 3] },
          {
            answer: [1, 2],
            ifOnly: 'lag is measured in records, as with replica.lag.max.messages before Kafka 0.9',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 3_200 },
      beat: {
        label: 'behind',
        name: 'Broker 3 delays commits',
        text: 'Broker 3 has only three of the six records but is still in the ISR. An ISR member is allowed to fall behind briefly. The high watermark follows the slowest member, so it is 3.',
        subject: { topics: ['isr', 'highWatermark', 'lag'] },
      },
      question: {
        ask: 'Broker 3 will stay in the ISR and copy the first three of the six records. Brokers 1 and 2 have all six. What will the high watermark be?',
        corrects: 'M16',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 3 },
          { answer: 6, ifOnly: 'being in the ISR means having all of the leader’s records' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 2_500 },
      beat: {
        label: 'out',
        name: 'Broker 3 leaves the ISR',
        text: 'Broker 3 is removed from the ISR, even though it never stopped fetching. It was last caught up more than 4 s ago. Without broker 3, the high watermark jumps to 6.',
        subject: { topics: ['isr', 'lag', 'highWatermark'] },
      },
      question: {
        ask: 'Broker 3 keeps fetching every 1.5 s, but by the next ISR check it will have been behind for over 4 s. What will the ISR be then?',
        corrects: 'M18',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2] },
          { answer: [1, 2, 3], ifOnly: 'fetching regularly is enough to stay in the ISR' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 3_000 },
      beat: {
        label: 'back',
        name: 'Broker 3 rejoins the ISR',
        text: 'No more records arrive, so broker 3 catches up and rejoins the ISR. It was removed because of how long it lagged, not how many records it was missing.',
      },
    },
  ],
  checks: [
    { after: 'burst', expect: { logEndOffset: { 1: 6, 2: 6, 3: 1 }, isr: [1, 2, 3] } },
    {
      after: 'behind',
      expect: { logEndOffset: { 3: 3 }, isr: [1, 2, 3], highWatermark: 3, partitionEpoch: 0 },
    },
    { after: 'out', expect: { logEndOffset: { 3: 4 }, isr: [1, 2], highWatermark: 6, fenced: [] } },
    { after: 'back', expect: { logEndOffset: { 3: 6 }, isr: [1, 2, 3], partitionEpoch: 2 } },
  ],
  breaks: [],
});
