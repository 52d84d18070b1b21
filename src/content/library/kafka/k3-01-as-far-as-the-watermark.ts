import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Rules EX-2, EX-3, HW-2. Each fetch returns one batch, and responses to broker 3 take 1 s. */
export const scenario = defineScenario({
  id: 'as-far-as-the-watermark',
  number: 'K3.1',
  chapter: 'Rejoining the ISR',
  title: 'A follower rejoins the ISR at the high watermark',
  summary:
    'A returning follower does not have to reach the end of the leader’s log. It can rejoin as soon as it has every committed record.',
  level: 'intermediate',
  keywords: [
    'ISR expansion',
    'IsrExpandsPerSec',
    'catching up',
    'broker restart',
    'under-replicated',
    'log end offset',
    'replica.fetch.max.bytes',
    'KAFKA-4485',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'The follower that is always a little behind never rejoins',
      href: 'https://github.com/apache/kafka/pull/2208',
    },
    { of: 'proposal', id: 'KAFKA-4485' },
  ],
  config: { ...kafkaCluster(), replicaFetchMaxBytes: 100 },
  opensAt: 'ahead',
  start: {
    label: 'start',
    name: 'Three brokers in the ISR',
    text: 'All three brokers are in the ISR, and min.insync.replicas is 2. Each fetch returns only one batch, because replica.fetch.max.bytes is set very low.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 600 } },
    { command: { type: 'crash', node: 3 } },
    { command: { type: 'advanceClock', ms: 11_000 } },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    { command: { type: 'produce', acks: 'all', values: ['c'] } },
    {
      command: { type: 'advanceClock', ms: 600 },
      beat: {
        label: 'without 3',
        name: 'Broker 3 is down',
        text: 'Broker 3 has crashed with only “a” in its log and has been fenced. Records “b” and “c” were committed without it, so the high watermark is 3.',
        subject: { topics: ['isr', 'highWatermark'] },
      },
    },
    { command: { type: 'setLink', from: 1, to: 2, state: 'held' } },
    { command: { type: 'produce', acks: '1', values: ['d'] } },
    { command: { type: 'produce', acks: '1', values: ['e'] } },
    { command: { type: 'produce', acks: '1', values: ['f'] } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'ahead',
        name: 'Leader appends three more',
        text: 'The leader appends “d”, “e” and “f” while its messages to broker 2 are held up. The leader’s log end offset is 6, but the high watermark stays at 3.',
      },
    },
    { command: { type: 'setLink', from: 1, to: 3, state: 'open', delayMs: 1_000 } },
    {
      command: { type: 'start', node: 3 },
      beat: {
        label: 'start 3',
        name: 'Broker 3 restarts',
        text: 'Broker 3 restarts behind a slow link. It will copy one record per fetch, and each response will take 1 s to arrive.',
      },
    },
    { command: { type: 'advanceClock', ms: 3_500 } },
    {
      command: { type: 'advanceClock', ms: 600 },
      beat: {
        label: 'not yet',
        name: 'Broker 3 cannot rejoin yet',
        text: 'Broker 3 fetches from offset 2, which is not far enough to rejoin the ISR. The broker is registered and unfenced, but it is still missing the committed record “c”.',
      },
      question: {
        ask: 'Broker 3 is about to fetch from offset 2. The high watermark is 3, and the leader’s log end offset is 6. What will the ISR be?',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2] },
          { answer: [1, 2, 3], ifOnly: 'running and being unfenced are enough to join the ISR' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'in',
        name: 'Broker 3 rejoins the ISR',
        text: 'Broker 3 reaches the high watermark and rejoins the ISR. Its fetch from offset 3 shows that it has every committed record, even though it is missing half of the leader’s log.',
        subject: { topics: ['isr', 'highWatermark'] },
      },
      question: {
        ask: 'Broker 3 is about to fetch from offset 3. The high watermark is 3, and the leader’s log end offset is 6. What will the ISR be a moment later?',
        corrects: 'M22',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2, 3] },
          {
            answer: [1, 2],
            ifOnly: 'a follower has to reach the leader’s log end offset to join the ISR',
          },
        ],
      },
    },
    {
      command: { type: 'setLink', from: 1, to: 2, state: 'open' },
      beat: {
        label: 'open 2',
        name: 'Link to broker 2 recovers',
        text: 'Messages from the leader can reach broker 2 again.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 100 },
      beat: {
        label: '2 is done',
        name: 'Broker 2 catches up',
        text: 'Broker 2 now has all six records, but the high watermark stays at 3. The high watermark follows the slowest ISR member, which is now broker 3.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 4_000 },
      beat: {
        label: 'all',
        name: 'All six are committed',
        text: 'Broker 3 copies the remaining records, and the high watermark reaches 6. If followers had to reach the end of the leader’s log before rejoining, steady traffic could keep them out forever.',
      },
    },
  ],
  checks: [
    {
      after: 'without 3',
      expect: { isr: [1, 2], fenced: [3], highWatermark: 3, logEndOffset: { 1: 3, 2: 3, 3: 1 } },
    },
    { after: 'ahead', expect: { logEndOffset: { 1: 6, 2: 3 }, highWatermark: 3 } },
    {
      after: 'not yet',
      expect: { fenced: [], isr: [1, 2], logEndOffset: { 3: 2 }, highWatermark: 3 },
    },
    { after: 'in', expect: { isr: [1, 2, 3], logEndOffset: { 1: 6, 3: 3 }, highWatermark: 3 } },
    { after: '2 is done', expect: { logEndOffset: { 2: 6, 3: 3 }, highWatermark: 3 } },
    { after: 'all', expect: { logEndOffset: { 3: 6 }, highWatermark: 6, isr: [1, 2, 3] } },
  ],
  breaks: [],
});
