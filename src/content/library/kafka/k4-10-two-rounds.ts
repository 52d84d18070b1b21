import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

const base = olderKafka('eligibleLeaderReplicas', { brokers: [1, 2], minIsr: 1 });

/**
 * Rules TR-2 to TR-6, EL-6. Two brokers take turns as leader without replicating from each other, which is the
 * shortest history that needs two rounds of truncation. eligible.leader.replicas.version is 0, as in the recording.
 */
export const scenario = defineScenario({
  id: 'two-rounds',
  number: 'K4.10',
  chapter: 'Leader failover',
  title: 'Two truncation rounds after unclean elections',
  summary:
    'Two brokers take turns as leader, and each writes records that the other never sees. Finding where their logs diverge takes two fetches.',
  level: 'advanced',
  keywords: [
    'unclean leader election',
    'unclean.leader.election.enable',
    'UncleanLeaderElectionsPerSec',
    'data loss',
    'log divergence',
    'diverging epoch',
    'KIP-279',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'Logs diverge after rapid leader changes, even with leader epochs',
      href: 'https://github.com/apache/kafka/pull/4882',
    },
    { of: 'recording', run: 'named/unknown-epoch' },
    { of: 'recording', run: 'generations/1.1.1/unknown-epoch' },
    { of: 'proposal', id: 'KIP-279' },
  ],
  internals: ['eligibleLeaderReplicas'],
  config: base.kafka ? { ...base, kafka: { ...base.kafka, uncleanLeaderElection: true } } : base,
  opensAt: '2 leads',
  start: {
    label: 'start',
    name: 'Unclean election is enabled',
    text: 'Both brokers are in the ISR, and unclean.leader.election.enable is true. min.insync.replicas is 1, and eligible leader replicas are disabled. If no ISR member is available, any running replica can be elected.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 506 },
      beat: {
        label: 'committed',
        name: '“a” is committed',
        text: 'Record “a” is committed on both brokers.',
      },
    },
    { command: { type: 'produce', acks: '1', values: ['b'] } },
    { command: { type: 'advanceClock', ms: 3 } },
    {
      command: { type: 'crash', node: 1 },
      beat: {
        label: 'b on 1',
        name: 'Broker 1 crashes with “b”',
        text: 'Broker 1 appends “b” in epoch 0 and crashes before broker 2 can fetch it.',
      },
    },
    { command: { type: 'advanceClock', ms: 11_000 } },
    { command: { type: 'produce', acks: '1', values: ['c'] } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: '2 leads',
        name: 'Broker 2 commits “c”',
        text: 'Broker 2 wins a clean election and commits “c” at offset 1 in epoch 1. It is the only ISR member, so no other broker has the record.',
        subject: { topics: ['leaderEpoch', 'highWatermark'] },
      },
    },
    { command: { type: 'crash', node: 2 } },
    { command: { type: 'start', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 14_000 },
      beat: {
        label: '1 leads',
        name: 'First unclean election',
        text: 'Broker 2 crashes, and the restarted broker 1 wins an unclean election in epoch 2. Broker 1 was not in the ISR. Its log has “b” at the offset where “c” was committed.',
      },
      question: {
        ask: 'Broker 2, the only ISR member, is down. Broker 1 is restarting and does not have “c”. Which broker will become the leader?',
        about: { of: 'leader' },
        choices: [
          { answer: 1 },
          {
            answer: 'none',
            ifOnly: 'unclean.leader.election.enable is false, which is the default',
          },
        ],
      },
    },
    { command: { type: 'produce', acks: '1', values: ['d'] } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'd on 1',
        name: 'Broker 1 appends “d”',
        text: 'Broker 1 appends “d” at offset 2 in epoch 2. Broker 2 is still down, so it does not get a copy.',
      },
    },
    { command: { type: 'crash', node: 1 } },
    { command: { type: 'start', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 14_000 },
      beat: {
        label: '2 again',
        name: 'Second unclean election',
        text: 'Broker 1 crashes, and the restarted broker 2 wins another unclean election in epoch 3. Its log still contains “a” and “c”.',
      },
    },
    { command: { type: 'produce', acks: '1', values: ['e'] } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'e on 2',
        name: 'Broker 2 appends “e”',
        text: 'Broker 2 appends “e”, and the two logs now have only “a” in common. Broker 2’s records are from epochs 0, 1 and 3. Broker 1’s are from epochs 0 and 2.',
        subject: { topics: ['produce', 'truncation'] },
      },
    },
    { command: { type: 'start', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 3_040 },
      beat: {
        label: 'first round',
        name: 'Leader detects divergence',
        text: 'Broker 1 restarts and fetches from offset 3, reporting epoch 2 for its last record. The leader has no records from epoch 2. It responds with the closest earlier epoch: epoch 1, which ended at offset 2.',
        subject: { topics: ['fetch', 'fetchResponse', 'truncation'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 2 },
      beat: {
        label: 'cut to 2',
        name: 'First round removes “d”',
        text: 'Broker 1 truncates “d”, which is from a later epoch than the one in the response. Broker 1 has no records from epoch 1, so it cannot tell yet whether “b” matches the leader’s log.',
      },
      question: {
        ask: 'Broker 1 has “a” and “b” from epoch 0, and “d” from epoch 2. The leader says that epoch 1 ended at offset 2. Which records will broker 1 keep?',
        about: { of: 'values', broker: 1 },
        choices: [
          { answer: ['a', 'b'] },
          { answer: ['a'], ifOnly: 'a single response always identifies where two logs diverge' },
          {
            answer: ['a', 'b', 'd'],
            ifOnly: 'a follower ignores responses about epochs that it does not have',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'cut to 1',
        name: 'Second round removes “b”',
        text: 'Broker 1 fetches again, this time reporting epoch 0, and truncates “b” as well. On the leader, epoch 0 ended at offset 1. Each round removes at least one epoch, so the process always finishes.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'as one',
        name: 'Broker 1 rejoins the ISR',
        text: 'Broker 1 copies “c” and “e” and rejoins the ISR. In Kafka 1.1, the response contained only the offset. Broker 1 would have kept “b” permanently and rejoined the ISR with a divergent log.',
      },
    },
  ],
  checks: [
    { after: '2 leads', expect: { leader: 2, leaderEpoch: 1, isr: [2], highWatermark: 2 } },
    { after: '1 leads', expect: { leader: 1, leaderEpoch: 2, isr: [1], recovering: true } },
    {
      after: 'e on 2',
      expect: { values: { 1: ['a', 'b', 'd'], 2: ['a', 'c', 'e'] }, leaderEpoch: 3 },
    },
    { after: 'first round', expect: { logEndOffset: { 1: 3 }, inFlight: ['FetchReply'] } },
    { after: 'cut to 2', expect: { values: { 1: ['a', 'b'] } } },
    { after: 'cut to 1', expect: { values: { 1: ['a'] } } },
    {
      after: 'as one',
      expect: {
        isr: [1, 2],
        recovering: false,
        values: { 1: ['a', 'c', 'e'], 2: ['a', 'c', 'e'] },
      },
    },
  ],
  breaks: [
    { invariant: 'noCommittedLoss', at: '1 leads' },
    { invariant: 'isrHoldsCommitted', at: '1 leads' },
    { invariant: 'consistentRead', at: '1 leads' },
    { invariant: 'logMatching', at: '2 again' },
  ],
});
