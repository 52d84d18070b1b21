import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * Rules BL-2 to BL-4, FF-9, HW-1, CT-2, EX-2. Broker 3 is frozen, so the new leader is alone in the ISR and below
 * min.insync.replicas. A state that usually lasts milliseconds therefore lasts until broker 3 returns.
 */
export const scenario = defineScenario({
  id: 'watermark-goes-back',
  number: 'K4.5',
  chapter: 'Leader failover',
  title: 'The high watermark moves backward after a failover',
  summary:
    'A new leader starts with a lower high watermark than consumers have seen. It returns OFFSET_NOT_AVAILABLE instead of a stale offset.',
  level: 'advanced',
  keywords: [
    'OffsetNotAvailableException',
    'ListOffsets',
    'latest offset',
    'monotonic offsets',
    'consumer stuck',
    'under min ISR',
    'KIP-207',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'The new leader’s high watermark is behind what clients saw',
      href: 'https://github.com/apache/kafka/pull/5991',
    },
    { of: 'recording', run: 'named/offset-not-available' },
    { of: 'proposal', id: 'KIP-207' },
  ],
  covers: ['lower high watermark after failover'],
  internals: ['partitionEpoch', 'epochCache'],
  config: kafkaCluster(),
  opensAt: 'frozen',
  start: {
    label: 'start',
    name: 'Three brokers in the ISR',
    text: 'All three brokers are in the ISR, and min.insync.replicas is 2.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'committed',
        name: '“a” is committed',
        text: 'Record “a” is committed on all three brokers.',
      },
    },
    {
      command: { type: 'pause', node: 3 },
      beat: {
        label: 'frozen',
        name: 'Broker 3 freezes',
        text: 'Broker 3 freezes and stops sending heartbeats.',
        subject: { topics: ['heartbeats'], brokers: [3] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'ISR {1, 2}',
        name: 'Broker 3 leaves the ISR',
        text: 'The controller fences broker 3 and removes it from the ISR. The partition epoch increases to 1. The leader epoch stays at 0, because the leader has not changed.',
      },
      question: {
        ask: 'The leader epoch and the partition epoch are both 0. What will the leader epoch be after the controller removes broker 3 from the ISR?',
        corrects: 'M43',
        about: { of: 'leaderEpoch' },
        choices: [
          { answer: 0 },
          {
            answer: 1,
            ifOnly:
              'the controller increases the leader epoch when it shrinks the ISR, as it did before Kafka 3.6',
          },
        ],
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    { command: { type: 'advanceClock', ms: 9 } },
    {
      command: { type: 'read', offset: 1, max: 0 },
      beat: {
        label: 'ack b',
        name: '“b” is acknowledged',
        text: 'Record “b” is committed on brokers 1 and 2 and acknowledged. A consumer sends a fetch for offset 1.',
        subject: { topics: ['highWatermark', 'read'], brokers: [1, 2] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'seen',
        name: 'Consumer reads “b”',
        text: 'The consumer reads “b”. The leader’s high watermark is 2. Broker 2 also has the record, but its high watermark is still 1.',
      },
    },
    {
      command: { type: 'crash', node: 1 },
      beat: {
        label: 'crash',
        name: 'Leader crashes',
        text: 'Broker 1 crashes before it can send the new high watermark to broker 2.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'alone',
        name: 'High watermark drops to 1',
        text: 'Broker 2 becomes the leader, and the high watermark drops from 2 to 1. The new epoch starts at offset 2. Broker 2 is alone in the ISR, below min.insync.replicas, so it cannot advance its outdated high watermark.',
        subject: { topics: ['leaderEpoch', 'highWatermark'] },
      },
      question: {
        ask: 'Broker 2, which has “a” and “b”, is about to become the leader and the only ISR member. min.insync.replicas is 2. What will the high watermark be?',
        corrects: 'M32',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 1 },
          {
            answer: 2,
            ifOnly:
              'the high watermark can advance below min.insync.replicas, as it did before Kafka 3.7',
          },
        ],
      },
    },
    {
      command: { type: 'listOffsets', broker: 2 },
      beat: {
        label: 'latest?',
        name: 'Client sends ListOffsets',
        text: 'A client sends ListOffsets to ask broker 2 for the latest offset.',
        subject: { topics: ['read'], brokers: [2] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'not known',
        name: 'ListOffsets is rejected',
        text: 'The leader responds with OFFSET_NOT_AVAILABLE. Its high watermark is below the start of its epoch, so the value may be outdated. Returning 1 would make the latest offset move backward.',
      },
      question: {
        ask: 'A consumer has read “b” at offset 1, so the latest offset used to be 2. The new leader’s high watermark is 1. How will it respond?',
        corrects: 'M31',
        about: { of: 'answer', sentAt: 'latest?' },
        choices: [
          { answer: 'OFFSET_NOT_AVAILABLE' },
          {
            answer: 1,
            ifOnly: 'the leader simply returns its high watermark, as it did before Kafka 2.2',
          },
          { answer: 2, ifOnly: 'a new leader inherits the old leader’s high watermark' },
        ],
      },
    },
    { command: { type: 'read', offset: 1, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'nothing',
        name: 'Consumer cannot read “b”',
        text: 'A consumer that fetches from offset 1 gets an empty response with no error. It keeps polling, with no sign that anything is wrong.',
      },
    },
    {
      command: { type: 'resume', node: 3 },
      beat: {
        label: 'resume',
        name: 'Broker 3 resumes',
        text: 'Broker 3 resumes after a 22 s pause.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_200 },
      beat: {
        label: 'ISR {2, 3}',
        name: 'Broker 3 rejoins the ISR',
        text: 'Broker 3 is unfenced, copies “b” and rejoins the ISR. With two ISR members, the high watermark advances to 2 again.',
        subject: { topics: ['isr', 'highWatermark'] },
      },
    },
    {
      command: { type: 'listOffsets', broker: 2 },
      beat: {
        label: 'again?',
        name: 'Client retries ListOffsets',
        text: 'The client asks for the latest offset again.',
        subject: { topics: ['read'], brokers: [2] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'known',
        name: 'Latest offset is 2',
        text: 'The leader now returns 2 as the latest offset. The client never saw that offset move backward. Record “b” was temporarily unreadable, but it was never lost.',
      },
    },
  ],
  checks: [
    {
      after: 'ISR {1, 2}',
      expect: { isr: [1, 2], leaderEpoch: 0, partitionEpoch: 1, fenced: [3] },
    },
    { after: 'seen', expect: { readValues: ['b'], highWatermarks: { 1: 2, 2: 1 } } },
    {
      after: 'alone',
      expect: {
        leader: 2,
        leaderEpoch: 1,
        isr: [2],
        elr: [1],
        highWatermark: 1,
        logEndOffset: { 2: 2 },
      },
    },
    { after: 'not known', expect: { answers: { 'latest?': 'OFFSET_NOT_AVAILABLE' } } },
    { after: 'nothing', expect: { readValues: [] } },
    { after: 'ISR {2, 3}', expect: { isr: [2, 3], elr: [], highWatermark: 2 } },
    {
      after: 'known',
      expect: { answers: { 'again?': 2 }, promises: { lost: 0, acknowledged: 2 } },
    },
  ],
  breaks: [],
});
