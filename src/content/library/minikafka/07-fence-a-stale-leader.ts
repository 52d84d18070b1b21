import { defineScenario } from '#lessons/scenario';

/** Based on the recorded runs fence-any-epoch-other-than-the-current and diverge-longer-follower-is-cut-by-fetch. */
export const scenario = defineScenario({
  id: 'fence-a-stale-leader',
  number: '6.7',
  chapter: 'MiniKafka: ISR and fencing',
  title: 'Fencing requests with the wrong leader epoch',
  summary: 'MiniKafka rejects a write whose leader epoch is older or newer than the current one.',
  level: 'beginner',
  keywords: [
    'stale leader',
    'zombie leader',
    'split brain',
    'FENCED_LEADER_EPOCH',
    'FencedLeaderEpochException',
    'UNKNOWN_LEADER_EPOCH',
  ],
  modelId: 'minikafka',
  internals: ['savedState'],
  config: {
    brokers: [1, 2, 3],
    minInsyncReplicas: 2,
    replicaLagMaxOffsets: 10_000,
    replicaLagTimeMaxMs: 10_000,
    replicaFetchMaxBytes: 1_048_576,
    startMs: 0,
  },
  opensAt: 'late',
  start: {
    label: 'start',
    name: 'Broker 1 leads in epoch 0',
    text: 'The leader has changed, and your client has not heard of it. At first, broker 1 leads in epoch 0. After a leader change, a client may keep using the old epoch for a long time.',
  },
  steps: [
    { command: { type: 'produce', acks: '1', values: ['a'] } },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'level',
        name: '“a” is committed',
        text: 'All three replicas have “a”, and the high watermark is 1.',
      },
    },
    {
      command: { type: 'produce', acks: '1', values: ['b'], leaderEpoch: 0 },
      beat: {
        label: 'tail',
        name: 'Epoch 0 is accepted',
        text: 'The leader accepts “b”, because the request carries the current epoch, 0. No follower has fetched this record yet. In Kafka, produce requests carry no leader epoch.',
      },
    },
    {
      command: { type: 'promote', broker: 2 },
      beat: {
        label: 'promote',
        name: 'Broker 2 leads in epoch 1',
        text: 'Broker 2 becomes the leader in epoch 1. The new epoch is saved, so it survives a restart. MiniKafka resets the ISR to the new leader. Kafka’s controller elects the leader, and keeps healthy followers in sync.',
      },
    },
    {
      command: { type: 'produce', acks: '1', values: ['late'], leaderEpoch: 0 },
      beat: {
        label: 'late',
        name: 'An older epoch is rejected',
        text: 'The leader rejects a write that still carries epoch 0 with FENCED_LEADER_EPOCH. The leader checks the epoch first, before the producer’s state, the ISR or the log. Kafka checks it in fetch and AlterPartition requests instead.',
      },
      question: {
        ask: 'The client sends “late” with acks=1 and leader epoch 0. What happens to the request?',
        about: { of: 'outcome' },
        choices: [
          {
            answer: 'acknowledged',
            ifOnly: 'the leader ignores the epoch in a request',
          },
          { answer: 'FENCED_LEADER_EPOCH' },
          {
            answer: 'NOT_ENOUGH_REPLICAS',
            ifOnly: 'the leader checks min.insync.replicas first, even for acks=1',
          },
        ],
      },
    },
    {
      command: { type: 'produce', acks: '1', values: ['early'], leaderEpoch: 2 },
      beat: {
        label: 'early',
        name: 'A newer epoch is rejected',
        text: 'The leader also rejects epoch 2, because MiniKafka requires an exact match. In Kafka, produce requests carry no leader epoch, and a fetch with a newer epoch gets UNKNOWN_LEADER_EPOCH.',
      },
      question: {
        ask: 'What happens to a request with leader epoch 2, which does not exist yet?',
        about: { of: 'outcome' },
        choices: [
          { answer: 'acknowledged', ifOnly: 'the leader rejects only older epochs' },
          { answer: 'FENCED_LEADER_EPOCH' },
        ],
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'cut',
        name: 'Broker 1 truncates “b”',
        text: 'Broker 1, now a follower, truncates its log to the high watermark and rejoins the ISR. The old leader had acknowledged “b” without replicating it, so that record is lost. Kafka finds where to truncate by comparing leader epochs.',
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['c'], leaderEpoch: 1 },
      beat: {
        label: 'current',
        name: 'Epoch 1 is accepted',
        text: 'The leader accepts a write that carries the current epoch, 1. Each record stores the epoch in which it was written: epoch 0 for “a” and epoch 1 for “c”.',
      },
    },
    {
      command: { type: 'produce', acks: '1', values: ['d'] },
      beat: {
        label: 'no epoch',
        name: 'No epoch, no check',
        text: 'The leader accepts a write that carries no epoch. There is nothing to compare, so fencing cannot protect such a request.',
      },
      question: {
        ask: 'The client sends “d” without a leader epoch. What happens to the request?',
        about: { of: 'outcome' },
        choices: [
          { answer: 'acknowledged' },
          { answer: 'FENCED_LEADER_EPOCH', ifOnly: 'a missing epoch is treated as epoch 0' },
        ],
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'settled',
        name: 'All three logs match',
        text: 'Both followers fetch “c” and “d”, and the leader acknowledges the waiting write. All three logs are identical again.',
      },
    },
  ],
  conclusion: {
    takeaway:
      'A promotion raises the leader epoch and saves it. The leader then rejects any request with another epoch, whether or not the old leader has stopped.',
    related: ['old-leader-returns', 'deposed-leader-is-fenced'],
  },
  checks: [
    { after: 'level', expect: { highWatermark: 1, isr: [1, 2, 3] } },
    { after: 'tail', expect: { outcome: 'acknowledged', logEndOffset: { 1: 2, 2: 1, 3: 1 } } },
    { after: 'promote', expect: { leader: 2, leaderEpoch: 1, isr: [2], promises: { lost: 1 } } },
    { after: 'late', expect: { outcome: 'FENCED_LEADER_EPOCH', logEndOffset: { 2: 1 } } },
    { after: 'early', expect: { outcome: 'FENCED_LEADER_EPOCH', promises: { fenced: 2 } } },
    { after: 'cut', expect: { isr: [1, 2, 3], values: { 1: ['a'], 2: ['a'], 3: ['a'] } } },
    { after: 'current', expect: { outcome: 'waiting' } },
    { after: 'no epoch', expect: { outcome: 'acknowledged' } },
    {
      after: 'settled',
      expect: {
        highWatermark: 3,
        values: { 1: ['a', 'c', 'd'], 2: ['a', 'c', 'd'], 3: ['a', 'c', 'd'] },
        promises: { pending: 0, lost: 1 },
      },
    },
  ],
  breaks: [],
});
