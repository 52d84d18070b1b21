import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * Rules PR-6, FF-8, FN-3, EL-3, BL-3, HW-4, TR-4. “c” reaches the leader 1 ms after “b” completed the waiting fetches
 * and 3 ms before the next ones arrive, so no follower can have it. Metadata reaches broker 3 late, which makes the
 * wait in HW-4 visible.
 */
export const scenario = defineScenario({
  id: 'leader-crash',
  number: 'K4.1',
  chapter: 'Leader failover',
  title: 'A leader crash loses an acks=1 record',
  summary:
    'The leader acknowledges a record and crashes before any follower fetches it. After the failover, the record is truncated and lost.',
  level: 'beginner',
  keywords: [
    'data loss',
    'lost messages',
    'leader election',
    'failover',
    'log truncation',
    'diverging epoch',
    'broker.session.timeout.ms',
    'KIP-101',
    'unreplicated records',
    'former leader returns',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'named/acks1-lost' },
    { of: 'recording', run: 'named/leader-crash' },
    { of: 'proposal', id: 'KIP-101' },
  ],
  covers: ['acks=1 loss'],
  internals: ['metadataLog', 'partitionEpoch'],
  config: kafkaCluster({ kafka: { metadataMs: [5, 9, 40] } }),
  opensAt: 'crash',
  start: {
    label: 'start',
    name: 'Broker 1 is the leader',
    text: 'Broker 1 is the leader in epoch 0. Each broker receives metadata updates separately. They take 5 ms to reach broker 1, 9 ms to reach broker 2 and 40 ms to reach broker 3.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'committed',
        name: '“a” is committed',
        text: 'Record “a” is sent with acks=all and committed on all three brokers.',
      },
    },
    { command: { type: 'advanceClock', ms: 1_991 } },
    {
      command: { type: 'produce', acks: '1', values: ['b'] },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'A producer sends “b” with acks=1.',
      },
    },
    { command: { type: 'advanceClock', ms: 1 } },
    {
      command: { type: 'produce', acks: '1', values: ['c'] },
      beat: {
        label: 'send c',
        name: 'Producer sends “c”',
        text: 'One millisecond later, the producer sends “c”, also with acks=1.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 3 },
      beat: {
        label: 'tail',
        name: '“c” is only on the leader',
        text: 'Both followers receive “b”, but “c” is stored only on the leader. The waiting fetches returned with “b” just before “c” arrived. The next fetches are still 2 ms away.',
        subject: { topics: ['fetchResponse', 'logEndOffset'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 1 },
      beat: {
        label: 'ack c',
        name: '“c” is acknowledged',
        text: 'The producer receives an acknowledgement for “c” at offset 2. With acks=1, a single copy on the leader is enough.',
      },
    },
    {
      command: { type: 'crash', node: 1 },
      beat: {
        label: 'crash',
        name: 'Leader crashes',
        text: 'Broker 1 crashes 1 ms before the followers would have fetched “c”. The followers lose their connections and retry every second.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 9_765 },
      beat: {
        label: 'dead leader',
        name: 'Partition is unavailable',
        text: 'For almost 10 s, clients cannot write to the leader or read from it. The controller keeps broker 1 as the leader until it notices that the broker’s session has expired.',
        subject: { topics: ['heartbeats'], brokers: [1] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 30 },
      beat: {
        label: 'elected',
        name: 'Broker 2 is elected',
        text: 'The controller fences broker 1 and elects broker 2. Broker 2 is the first live ISR member in the replica assignment. The leader epoch and partition epoch both increase to 1, but no broker knows yet.',
      },
      question: {
        ask: 'The controller is about to fence broker 1. Brokers 2 and 3 are both in the ISR, with identical logs. Which broker will become the leader?',
        corrects: 'M36',
        about: { of: 'leader' },
        choices: [
          { answer: 2 },
          { answer: 3, ifOnly: 'broker 3 comes before broker 2 in the replica assignment' },
          { answer: 'none', ifOnly: 'a new leader has to have every acknowledged record' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 15 },
      beat: {
        label: 'leads',
        name: 'Broker 2 takes over',
        text: 'Broker 2 takes over as leader, with the high watermark it had as a follower. It keeps its whole log, including the uncommitted “b”. The high watermark cannot advance until broker 3 fetches from the new leader.',
        subject: { topics: ['leaderEpoch', 'highWatermark'], brokers: [2] },
      },
      question: {
        ask: 'Broker 2 is about to take over. Its log and broker 3’s both end at offset 2. What will the high watermark be?',
        corrects: 'M30',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 1 },
          {
            answer: 2,
            ifOnly: 'a new leader knows its followers’ log end offsets before they fetch',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 35 },
      beat: {
        label: 'HW moves',
        name: '“b” is committed',
        text: 'Broker 3 sends its first fetch to the new leader, and “b” is committed. The fetch from offset 2 shows that the whole ISR has the record, so the high watermark advances to 2.',
        subject: { topics: ['fetch', 'highWatermark'], brokers: [2, 3] },
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['d'] },
      beat: {
        label: 'send d',
        name: 'Producer sends “d”',
        text: 'A producer sends “d” to the new leader with acks=all.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'offset 2',
        name: '“d” takes offset 2',
        text: 'Record “d” is committed at offset 2, the offset that was acknowledged for “c”. Record “c” is lost, although it is still on broker 1’s disk.',
        subject: { topics: ['produce', 'truncation'] },
      },
    },
    { command: { type: 'advanceClock', ms: 141 } },
    {
      command: { type: 'start', node: 1 },
      beat: {
        label: 'restart',
        name: 'Broker 1 restarts',
        text: 'Broker 1 restarts. Its log is the same length as the leader’s, but the last record is different.',
        subject: { topics: ['truncation'], brokers: [1, 2] },
      },
    },
    { command: { type: 'advanceClock', ms: 3_000 } },
    {
      command: { type: 'advanceClock', ms: 40 },
      beat: {
        label: 'diverging',
        name: 'Leader detects divergence',
        text: 'The leader detects that broker 1’s log has diverged. Broker 1 fetches from offset 3 and reports epoch 0 for its last record. The leader responds with a diverging epoch: epoch 0 ended at offset 2.',
        subject: { topics: ['fetchResponse', 'truncation'], brokers: [1, 2] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 2 },
      beat: {
        label: 'truncated',
        name: 'Broker 1 truncates “c”',
        text: 'Broker 1 truncates its log to offset 2, where it diverges from the leader’s. This removes the only copy of “c”. The truncation point comes from leader epochs, not from the high watermark.',
      },
      question: {
        ask: 'Broker 1 has “a”, “b” and “c”. The leader’s response says that epoch 0 ended at offset 2. What will broker 1’s log end offset be afterwards?',
        corrects: 'M34',
        about: { of: 'logEndOffset', broker: 1 },
        choices: [
          { answer: 2 },
          { answer: 3, ifOnly: 'logs of the same length are identical' },
          {
            answer: 1,
            ifOnly: 'a follower truncates to its own high watermark, as it did before Kafka 0.11',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 8 },
      beat: {
        label: 'copied',
        name: 'Broker 1 copies “d”',
        text: 'Broker 1 fetches from offset 2 and appends “d”. All three logs now have the same records with the same leader epochs.',
        subject: { topics: ['fetchResponse'], brokers: [1, 2] },
      },
    },
    { command: { type: 'advanceClock', ms: 300 } },
    {
      command: { type: 'advanceClock', ms: 250 },
      beat: {
        label: 'rejoins',
        name: 'Broker 1 rejoins the ISR',
        text: 'Broker 1 is unfenced and rejoins the ISR with its next fetch. Broker 2 remains the leader, because leadership does not move back when a broker returns.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'read',
        name: 'Consumers never see “c”',
        text: 'A consumer reads “a”, “b” and “d”. No consumer ever saw “c”, which was acknowledged but never committed.',
      },
    },
  ],
  checks: [
    { after: 'committed', expect: { highWatermark: 1, promises: { acknowledged: 1 } } },
    {
      after: 'tail',
      expect: {
        values: { 1: ['a', 'b', 'c'], 2: ['a', 'b'], 3: ['a', 'b'] },
        requests: { 'send b': 'acknowledged', 'send c': 'pending' },
        inFlight: ['Fetch', 'ProduceReply'],
      },
    },
    { after: 'ack c', expect: { requests: { 'send c': 'acknowledged' }, highWatermark: 1 } },
    { after: 'dead leader', expect: { leader: 1, leaderEpoch: 0, fenced: [] } },
    {
      after: 'elected',
      expect: {
        leader: 2,
        leaderEpoch: 1,
        partitionEpoch: 1,
        isr: [2, 3],
        elr: [],
        fenced: [1],
        beliefs: { 2: { leader: 1 }, 3: { leader: 1 } },
      },
    },
    {
      after: 'leads',
      expect: {
        highWatermark: 1,
        logEndOffset: { 2: 2, 3: 2 },
        beliefs: { 2: { leader: 2, isr: [2, 3] }, 3: { leader: 1 } },
      },
    },
    {
      after: 'HW moves',
      expect: { highWatermark: 2, requests: { 'send b': 'acknowledged', 'send c': 'lost' } },
    },
    {
      after: 'offset 2',
      expect: { highWatermark: 3, requests: { 'send d': 'acknowledged' }, promises: { lost: 1 } },
    },
    { after: 'restart', expect: { values: { 1: ['a', 'b', 'c'] } } },
    { after: 'diverging', expect: { logEndOffset: { 1: 3 }, inFlight: ['FetchReply'] } },
    { after: 'truncated', expect: { logEndOffset: { 1: 2 }, isr: [2, 3] } },
    {
      after: 'copied',
      expect: { values: { 1: ['a', 'b', 'd'], 2: ['a', 'b', 'd'], 3: ['a', 'b', 'd'] } },
    },
    {
      after: 'rejoins',
      expect: { isr: [1, 2, 3], leader: 2, leaderEpoch: 1, partitionEpoch: 2, fenced: [] },
    },
    { after: 'read', expect: { readValues: ['a', 'b', 'd'] } },
  ],
  breaks: [],
});
