import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * Rules HW-4, HW-7, FF-2 rows 3 and 4, BL-3. Metadata takes 40 ms to reach broker 2 and 9 ms to reach broker 3, so the
 * follower sees the new leader epoch before the new leader does.
 */
export const scenario = defineScenario({
  id: 'first-fetch-of-the-term',
  number: 'K4.4',
  chapter: 'Leader failover',
  title: 'UNKNOWN_LEADER_EPOCH delays commits after a failover',
  summary:
    'A follower fetches before the new leader knows it was elected. The follower backs off for 1 s, and the high watermark stalls meanwhile.',
  level: 'advanced',
  keywords: [
    'UnknownLeaderEpochException',
    'metadata propagation',
    'latency spike',
    'high watermark stuck',
    'leader election',
    'replica.fetch.backoff.ms',
    'KIP-320',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'Fetches from another leader epoch advance the high watermark',
      href: 'https://github.com/apache/kafka/pull/5661',
    },
    { of: 'recording', run: 'named/leader-crash' },
    { of: 'proposal', id: 'KIP-320' },
  ],
  internals: ['metadataLog'],
  config: kafkaCluster({ kafka: { metadataMs: [5, 40, 9] } }),
  opensAt: 'committed',
  start: {
    label: 'start',
    name: 'Metadata delays differ',
    text: 'Broker 1 is the leader, and metadata updates reach broker 3 before broker 2. They take 9 ms and 40 ms, respectively. A gap like this cost one second in about half of the elections recorded on real clusters.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'committed',
        name: '“a” is committed',
        text: 'Record “a” is committed, and every broker’s high watermark is 1.',
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'ack b',
        name: '“b” is acknowledged',
        text: 'Record “b” is committed on all three brokers and acknowledged. The leader’s high watermark is 2. The followers will receive that value with their next fetch responses, up to 500 ms later.',
      },
      question: {
        ask: '“b” is about to be replicated to all three brokers. What will broker 2’s high watermark be when the producer receives the acknowledgement?',
        corrects: 'M29',
        about: { of: 'replicaHighWatermark', broker: 2 },
        choices: [
          { answer: 1 },
          {
            answer: 2,
            ifOnly: 'followers see a new high watermark at the same moment as the leader',
          },
        ],
      },
    },
    {
      command: { type: 'crash', node: 1 },
      beat: {
        label: 'crash',
        name: 'Leader crashes',
        text: 'Broker 1 crashes before it can send the new high watermark. Brokers 2 and 3 have “b”, but their high watermarks are still 1.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 8_530 },
      beat: {
        label: 'elected',
        name: 'Broker 2 is elected',
        text: 'The controller fences broker 1 and elects broker 2 in epoch 1. The metadata update is on its way to brokers 2 and 3.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 29 },
      beat: {
        label: 'too early',
        name: 'Broker 3 fetches too early',
        text: 'Broker 2 rejects a fetch from broker 3 with UNKNOWN_LEADER_EPOCH. Broker 3 received the update first and fetched with leader epoch 1, while broker 2 is still in epoch 0.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 40 },
      beat: {
        label: 'leads',
        name: 'Broker 2 takes over',
        text: 'Broker 2 takes over as leader, 29 ms after rejecting the fetch. It needs a valid fetch to find out broker 3’s log end offset, but broker 3 is backing off for replica.fetch.backoff.ms (1 s).',
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['c'] } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'send c',
        name: 'Leader appends “c”',
        text: 'The new leader appends “c” at offset 2. No fetch is waiting, so the record is not replicated yet.',
      },
    },
    { command: { type: 'read', offset: 1, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 500 },
      beat: {
        label: 'still',
        name: 'Consumer cannot read “b”',
        text: 'A consumer that fetches from offset 1 gets no records, although “b” was already committed. The new leader’s high watermark is still 1, and the producer of “c” is still waiting.',
      },
      question: {
        ask: 'Broker 2 has “a”, “b” and “c” and is now the leader. “b” was committed under broker 1. What will a consumer get from offset 1?',
        corrects: 'M31',
        about: { of: 'readValues' },
        choices: [
          { answer: [] },
          {
            answer: ['b'],
            ifOnly: 'a new leader inherits the old leader’s high watermark',
          },
          { answer: ['b', 'c'], ifOnly: 'consumers can read every record in the leader’s log' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 456 },
      beat: {
        label: 'again',
        name: 'Broker 3 fetches again',
        text: 'Broker 3 retries its fetch, and the high watermark advances to 2. This is the first successful fetch in epoch 1, and it makes “b” readable again.',
        subject: { topics: ['fetch', 'highWatermark'], brokers: [2, 3] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 6 },
      beat: {
        label: 'ack c',
        name: '“c” is acknowledged',
        text: 'Broker 3 copies “c”, and the leader acknowledges the record. The producer waited almost a second because the metadata update reached two brokers 31 ms apart.',
      },
    },
  ],
  checks: [
    {
      after: 'ack b',
      expect: { highWatermarks: { 1: 2, 2: 1, 3: 1 }, promises: { acknowledged: 2 } },
    },
    { after: 'elected', expect: { leader: 2, leaderEpoch: 1, highWatermark: 1 } },
    { after: 'too early', expect: { beliefs: { 2: { leader: 1 }, 3: { leader: 2 } } } },
    { after: 'leads', expect: { beliefs: { 2: { leader: 2 } }, highWatermark: 1 } },
    {
      after: 'still',
      expect: { highWatermark: 1, logEndOffset: { 2: 3, 3: 2 }, promises: { pending: 1 } },
    },
    { after: 'again', expect: { highWatermark: 2 } },
    {
      after: 'ack c',
      expect: { highWatermark: 3, logEndOffset: { 2: 3, 3: 3 }, promises: { acknowledged: 3 } },
    },
  ],
  breaks: [],
});
