import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * Leadership moves 1 ms before the followers can confirm that they have the record. Rules PR-8,
 * PR-10, CS-1, HW-4, ID-2.
 */
export const scenario = defineScenario({
  id: 'moved-while-it-waits',
  number: 'K6.11',
  chapter: 'Producer guarantees',
  title: 'A write fails during controlled shutdown but is still committed',
  summary:
    'Leadership moves during an acks=all write. The producer gets NOT_LEADER_OR_FOLLOWER, but the new leader commits the record.',
  level: 'intermediate',
  keywords: [
    'rolling restart',
    'leader change',
    'duplicates',
    'retries',
    'idempotence',
    'NotLeaderOrFollowerException',
    'KIP-951',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'named/shutdown-leader' },
    { of: 'recording', run: 'named/rolling-restart' },
    { of: 'proposal', id: 'KIP-951' },
  ],
  internals: ['metadataLog', 'producerState'],
  config: kafkaCluster(),
  opensAt: 'waits',
  start: {
    label: 'start',
    name: 'Three brokers in sync',
    text: 'Broker 1 is the leader, and all three brokers are in the ISR. The producer is idempotent and has producer ID 7.',
    subject: { topics: ['producer', 'sequenceNumbers'] },
  },
  steps: [
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['a'],
        producer: { producerId: 7, producerEpoch: 0, sequence: 0 },
      },
    },
    { command: { type: 'advanceClock', ms: 1_000 } },
    {
      command: { type: 'shutdown', broker: 1 },
      beat: {
        label: 'shutdown',
        name: 'Broker 1 starts to shut down',
        text: 'Broker 1 requests a controlled shutdown for an upgrade. Record “a” is already committed.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 30 },
      beat: {
        label: 'decided',
        name: 'Broker 2 is elected',
        text: 'The controller elects broker 2 as the leader in epoch 1. Broker 1 keeps acting as the leader until the metadata update reaches it.',
      },
    },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['b'],
        producer: { producerId: 7, producerEpoch: 0, sequence: 1 },
        broker: 1,
      },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'The producer sends “b” to broker 1 with sequence 1.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [1] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'waits',
        name: '“b” is replicated',
        text: 'Broker 1 appends “b” at offset 1, and both followers replicate it. The fetch requests that would confirm their copies are still in flight.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'refused',
        name: 'The request fails',
        text: 'Broker 1 steps down and fails the pending request with NOT_LEADER_OR_FOLLOWER. The metadata update arrived just before the followers’ fetches. The response names broker 2 as the new leader, and “b” stays in the log at offset 1.',
      },
      question: {
        ask: 'All three brokers have “b”, but broker 1 receives the leader change before it can commit the record. What response will the producer get?',
        corrects: 'M14',
        about: { of: 'answer', sentAt: 'send b' },
        choices: [
          { answer: 'NOT_LEADER_OR_FOLLOWER' },
          {
            answer: 'acknowledged',
            ifOnly: 'a controlled shutdown waits for pending writes to finish',
          },
          { answer: 'none', ifOnly: 'the new leader takes over the pending requests' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_500 },
      beat: {
        label: 'committed',
        name: 'Broker 2 commits “b”',
        text: 'Broker 2 commits “b”, even though the producer got an error. A new leader keeps its entire log. Broker 3 also has the record, so the high watermark advances to 2.',
        subject: { topics: ['highWatermark', 'leaderEpoch'], brokers: [2, 3] },
      },
      question: {
        ask: 'The producer got an error for “b”, but brokers 2 and 3 had already replicated it. What will the high watermark be once broker 2 takes over?',
        corrects: 'M33',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 2 },
          {
            answer: 1,
            ifOnly:
              'a new leader truncates its log to its high watermark, or an error undoes the write',
          },
        ],
      },
    },
    {
      command: {
        type: 'produce',
        acks: 'all',
        values: ['b'],
        producer: { producerId: 7, producerEpoch: 0, sequence: 1 },
      },
      beat: {
        label: 'retry',
        name: 'Producer retries “b”',
        text: 'The producer retries “b” on broker 2 with the same sequence number.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [2] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'known',
        name: 'The duplicate is detected',
        text: 'Broker 2 recognizes sequence 1 and returns the original offset, 1. Without idempotence, even this planned restart would have stored “b” twice.',
        subject: { topics: ['produce', 'sequenceNumbers'], brokers: [2] },
      },
      question: {
        ask: 'Broker 2 already has “b” with sequence 1 at offset 1. What will its log end offset be after the retry?',
        corrects: 'M15',
        about: { of: 'logEndOffset', broker: 2 },
        choices: [
          { answer: 2 },
          {
            answer: 3,
            ifOnly: 'brokers forget the sequence number of a write that ended in an error',
          },
        ],
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        name: 'Each record is read once',
        text: 'A consumer reads “a” and “b”, once each.',
      },
    },
  ],
  checks: [
    {
      after: 'decided',
      expect: { leader: 2, leaderEpoch: 1, beliefs: { 1: { leader: 1 } }, inFlight: ['Metadata'] },
    },
    {
      after: 'waits',
      expect: {
        logEndOffset: { 1: 2, 2: 2, 3: 2 },
        requests: { 'send b': 'pending' },
        inFlight: ['Fetch'],
      },
    },
    {
      after: 'refused',
      expect: {
        requests: { 'send b': 'NOT_LEADER_OR_FOLLOWER' },
        offsets: { 'send b': 1 },
        beliefs: { 1: { leader: 2 } },
      },
    },
    { after: 'committed', expect: { highWatermark: 2, isr: [2, 3], values: { 3: ['a', 'b'] } } },
    {
      after: 'known',
      expect: {
        requests: { retry: 'acknowledged' },
        offsets: { retry: 1 },
        logEndOffset: { 2: 2 },
      },
    },
    { after: 'read', expect: { readValues: ['a', 'b'] } },
  ],
  breaks: [],
});
