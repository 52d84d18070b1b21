import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/**
 * The bug fixed by KIP-320. The leader of epoch 3 counts a fetch from a follower that is still in
 * epoch 1.
 */
export const scenario = defineScenario({
  id: 'fetch-without-epoch',
  number: 'K7.4',
  chapter: 'Bugs fixed in earlier Kafka releases',
  title: 'A fetch with a stale leader epoch commits a record',
  summary:
    'Before Kafka 2.1, fetches carried no leader epoch. A follower that missed two elections helps commit a record and then truncates it.',
  level: 'advanced',
  keywords: [
    'data loss',
    'zombie follower',
    'fencing',
    'log truncation',
    'FENCED_LEADER_EPOCH',
    'FencedLeaderEpochException',
    'KIP-320',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'Fetches from an old epoch advance the new leader’s high watermark',
      href: 'https://github.com/apache/kafka/pull/5661',
    },
    { of: 'proposal', id: 'KIP-320' },
  ],
  covers: ['fetch without leader epoch'],
  internals: ['sessions'],
  config: olderKafka('fetchEpochCheck'),
  opensAt: 'copied',
  start: {
    label: 'start',
    name: 'Fetching before Kafka 2.1',
    text: 'Before Kafka 2.1, fetch requests did not carry a leader epoch. A leader could not tell that a follower had missed an election. This scenario simulates Kafka 4.4 without the fix.',
  },
  steps: [
    { command: { type: 'pause', node: 1 } },
    { command: { type: 'advanceClock', ms: 11_000 } },
    { command: { type: 'resume', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 2_000 },
      beat: {
        label: 'epoch 1',
        name: 'Broker 2 is elected',
        text: 'Broker 2 becomes the leader in epoch 1 while broker 1 is frozen. Broker 1 then resumes and rejoins the ISR.',
        subject: { topics: ['leaderEpoch', 'isr'] },
      },
    },
    {
      command: { type: 'setLink', from: 'controller', to: 3, state: 'held' },
      beat: {
        label: 'deaf',
        name: 'Broker 3 gets no updates',
        text: 'Broker 3 stops receiving updates from the controller. Its own heartbeats get through, so it is not fenced.',
        subject: { topics: ['network', 'heartbeats'], brokers: [3] },
      },
    },
    { command: { type: 'setLink', from: 2, to: 1, state: 'cut' } },
    { command: { type: 'produce', acks: '1', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'copied',
        name: 'Broker 1 misses “a”',
        text: 'Record “a” reaches brokers 2 and 3, but not broker 1. The link from the leader to broker 1 has failed, so the high watermark cannot advance.',
        subject: { topics: ['fetchResponse', 'network'] },
      },
    },
    { command: { type: 'electLeader', election: 'preferred' } },
    {
      command: { type: 'advanceClock', ms: 50 },
      beat: {
        label: 'epoch 2',
        name: 'Broker 1 is elected',
        text: 'A preferred leader election makes broker 1 the leader in epoch 2, without “a”. Broker 2 cannot reach the new leader, and broker 3 is unaware of the election, so both keep the record.',
      },
    },
    { command: { type: 'setLink', from: 'controller', to: 1, state: 'cut' } },
    { command: { type: 'setLink', from: 1, to: 'controller', state: 'cut' } },
    {
      command: { type: 'advanceClock', ms: 10_010 },
      beat: {
        label: 'epoch 3',
        name: 'Broker 2 is elected again',
        text: 'Broker 1 loses contact with the controller, and broker 2 is elected in epoch 3. Broker 1 does not know that it is fenced. Broker 3 is two epochs behind but happens to be fetching from the right broker.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'counted',
        name: 'A stale fetch commits “a”',
        text: 'The leader accepts broker 3’s stale fetch and commits “a”. It cannot tell that broker 3 is still in epoch 1, so it advances the high watermark to 1.',
        subject: { topics: ['fetch', 'highWatermark', 'leaderEpoch'], brokers: [2, 3] },
      },
      question: {
        ask: 'Broker 2 is the leader in epoch 3, and the ISR is {2, 3}. What will the high watermark be after broker 3, still in epoch 1, fetches from offset 1?',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 1 },
          {
            answer: 0,
            ifOnly:
              'the leader rejects fetches with an older leader epoch, as it has since Kafka 2.1',
          },
        ],
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        name: 'Consumer reads “a”',
        text: 'A consumer reads “a”.',
      },
    },
    { command: { type: 'setLink', from: 'controller', to: 3, state: 'open' } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'cut',
        name: 'Broker 3 truncates “a”',
        text: 'Broker 3 finally receives the update for epoch 2 and truncates the committed record. It now follows broker 1, which still acts as the leader and does not have “a”.',
      },
    },
    { command: { type: 'crash', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'lost',
        name: '“a” is lost',
        text: 'Broker 2 crashes, and broker 3 wins a clean election without “a”. The record is lost, although a consumer read it. Since Kafka 2.1 (KIP-320), a fetch with an older leader epoch is rejected with FENCED_LEADER_EPOCH and cannot commit anything.',
      },
    },
  ],
  checks: [
    { after: 'epoch 1', expect: { leader: 2, leaderEpoch: 1, isr: [1, 2, 3] } },
    { after: 'copied', expect: { logEndOffset: { 1: 0, 2: 1, 3: 1 }, highWatermark: 0 } },
    { after: 'epoch 2', expect: { leader: 1, leaderEpoch: 2, beliefs: { 3: { leader: 2 } } } },
    {
      after: 'epoch 3',
      expect: {
        leader: 2,
        leaderEpoch: 3,
        fenced: [1],
        highWatermark: 0,
        beliefs: { 1: { leader: 1 }, 2: { leader: 2 }, 3: { leader: 2 } },
      },
    },
    { after: 'counted', expect: { highWatermark: 1, promises: { lost: 0 } } },
    { after: 'read', expect: { readValues: ['a'] } },
    { after: 'cut', expect: { beliefs: { 3: { leader: 1 } }, isr: [2, 3], values: { 3: [] } } },
    {
      after: 'lost',
      expect: { leader: 3, recovering: false, values: { 3: [] }, promises: { lost: 1 } },
    },
  ],
  breaks: [
    { invariant: 'countsSameEpochOnly', at: 'counted' },
    { invariant: 'isrHoldsCommitted', at: 'cut' },
    { invariant: 'noCommittedLoss', at: 'lost' },
  ],
});
