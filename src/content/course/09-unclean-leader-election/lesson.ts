import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Lesson 9. The challenge returns to before the outage, and makes the same election a clean one. */
export const scenario = defineScenario({
  id: 'unclean-leader-election',
  number: '9',
  chapter: 'The course',
  title: 'Unclean leader election',
  summary:
    'Every in-sync replica is down. Electing an out-of-sync replica restores service, but loses committed records.',
  level: 'intermediate',
  keywords: [
    'data loss',
    'offline partition',
    'availability',
    'unclean.leader.election.enable',
    'OfflinePartitionsCount',
  ],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KAFKA-1028' }],
  config: kafkaCluster(),
  opensAt: 'start',
  start: {
    label: 'start',
    name: 'Clean elections',
    text: 'You are paged at night: both brokers that have your newest record are down. So far, every election was clean: the new leader had every committed record. This time, no such replica will be running.',
    subject: { topics: ['controller', 'isr'] },
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 600 },
      beat: {
        label: 'healthy',
        name: 'All replicas store “a”',
        text: 'The producer sends “a”, and all three replicas store it. Any of them could now become the leader without losing a record.',
        subject: { topics: ['producer', 'isr'] },
      },
    },
    { command: { type: 'crash', node: 3 } },
    { command: { type: 'advanceClock', ms: 9_000 } },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 600 },
      beat: {
        label: 'two copies',
        name: 'Broker 3 misses a record',
        text: 'Broker 3 crashes and leaves the ISR, and “b” is committed without it. The producer used acks=all and got an acknowledgement. Brokers 1 and 2 have the only copies.',
        subject: { topics: ['isr', 'producer'] },
      },
    },
    { command: { type: 'crash', node: 1 } },
    { command: { type: 'crash', node: 2 } },
    {
      command: { type: 'start', node: 3 },
      beat: {
        label: 'outage',
        name: 'The whole ISR crashes',
        text: 'Brokers 1 and 2 both crash, just as broker 3 restarts. Broker 3 never received “b”. Its “a” is hatched again, because it crashed before it had saved its high watermark.',
        subject: { topics: ['isr'] },
      },
    },
    { command: { type: 'advanceClock', ms: 1 } },
    {
      command: { type: 'advanceClock', ms: 10_499 },
      beat: {
        label: 'offline',
        name: 'The partition is offline',
        text: 'The controller elects no leader, and the partition goes offline. Broker 3 may be missing committed records. By default, Kafka waits for both crashed brokers, and then elects the last leader, even if its crash lost records.',
        subject: { topics: ['controller', 'isr'], brokers: [3] },
      },
      question: {
        ask: 'Which broker is the leader once the sessions of brokers 1 and 2 have expired?',
        corrects: 'M40',
        about: { of: 'leader' },
        choices: [
          { answer: 'none' },
          { answer: 3, ifOnly: 'unclean.leader.election.enable is true' },
        ],
      },
    },
    { command: { type: 'electLeader', election: 'unclean' } },
    {
      command: { type: 'advanceClock', ms: 60 },
      beat: {
        label: 'unclean',
        name: 'An unclean election',
        text: 'An operator forces an unclean election, and broker 3 becomes the leader without “b”. The partition is back online, but a committed record is gone. With unclean.leader.election.enable=true, the controller does this by itself.',
        subject: { topics: ['leaderEpoch', 'producer'], brokers: [3] },
      },
    },
    { command: { type: 'produce', acks: '1', values: ['c'] } },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'reused',
        name: 'Offset 1 is reused',
        text: 'The new leader writes “c” at offset 1, the offset that “b” had. The producer uses acks=1, because the ISR is too small for acks=all. Any consumer that already read “b” has processed a record that no longer exists.',
        subject: { topics: ['truncation', 'produce'], brokers: [1, 3] },
      },
    },
    { command: { type: 'start', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 3_600 },
      beat: {
        label: 'truncated',
        name: 'The loss is permanent',
        text: 'Broker 1 returns, truncates “b” and copies “c” in its place. The record had survived on broker 1’s disk, but the leader’s log always wins. Broker 2 will do the same.',
        subject: { topics: ['truncation'], brokers: [1, 3] },
      },
      question: {
        ask: 'Broker 1 restarts. Its “b” is hatched for now, but was committed. What will its log contain once it has caught up?',
        about: { of: 'values', broker: 1 },
        choices: [
          { answer: ['a', 'c'] },
          { answer: ['a', 'b'], ifOnly: 'a replica never truncates committed records' },
          { answer: ['a', 'b', 'c'], ifOnly: 'Kafka merges diverging logs' },
        ],
      },
    },
  ],
  tryIt: {
    question: 'After 20 s offline, an outdated replica is ready. Elect it, or wait?',
    explanation:
      'Brokers 1 and 2 shut down cleanly, so they keep every record, and need about 3 s to start. Electing broker 3 ends the outage, but loses “b” and “c”.',
    commands: [
      { type: 'produce', acks: 'all', values: ['a'] },
      { type: 'advanceClock', ms: 100 },
      { type: 'shutdown', broker: 3 },
      { type: 'advanceClock', ms: 2_500 },
      { type: 'produce', acks: 'all', values: ['b', 'c'] },
      { type: 'advanceClock', ms: 600 },
      { type: 'shutdown', broker: 2 },
      { type: 'shutdown', broker: 1 },
      { type: 'advanceClock', ms: 16_700 },
      { type: 'start', node: 3 },
      { type: 'advanceClock', ms: 13_300 },
      { type: 'start', node: 1 },
      { type: 'start', node: 2 },
      { type: 'advanceClock', ms: 5_000 },
    ],
    slider: {
      label: 'Brokers 1 and 2 are down for',
      varies: { of: 'length', commands: [6, 7] },
      unit: 'ms',
      from: 10_000,
      to: 30_000,
      step: 1_000,
      start: 12_000,
    },
    switch: {
      label: 'unclean.leader.election.enable',
      varies: { of: 'setting', name: 'kafka.uncleanLeaderElection' },
      options: [{ value: 'true' }, { value: 'false' }],
    },
    outcome: 'offlineTime',
    regions: [
      {
        name: 'Waits, loses nothing',
        headline:
          'The partition is offline for {outcome}, until a replica with every record is ready.',
        tone: 'warn',
        when: [{ measure: 'lost', max: 0 }],
      },
      {
        name: 'Goes on, loses records',
        headline:
          'After {outcome}, the controller elects broker 3, and the committed “b” and “c” are lost.',
        tone: 'bad',
        shows: { at: 'measure', measure: 'lost' },
      },
    ],
    subject: { topics: ['leaderEpoch', 'truncation', 'producer', 'isr'] },
  },
  conclusion: {
    takeaway:
      'Force an unclean election only if you would rather lose data than wait. It is off by default. After crashes, even waiting can lose acks=all records, so copy every replica’s log before restarting.',
    challenge: {
      task: 'You are back before the outage, and broker 3 is down without “b”. Make it the leader without losing “b”.',
      hint: 'Restart broker 3 and run the clock, so that it copies “b” and rejoins the ISR. Only then stop brokers 1 and 2.',
      success:
        'Broker 3 had copied “b” before it was elected, so nothing was lost. An election from the ISR guarantees that; an unclean one does not.',
      from: 'two copies',
      waitMs: 120_000,
      goal: [{ of: 'state', expect: { leader: 3, promises: { lost: 0 } } }],
    },
    related: ['unclean-election', 'one-after-another', 'last-known-leader'],
  },
  checks: [
    { after: 'two copies', expect: { isr: [1, 2], highWatermark: 2, logEndOffset: { '3': 1 } } },
    { after: 'outage', expect: { leader: 1 } },
    { after: 'offline', expect: { leader: null, fenced: [1, 2] } },
    { after: 'unclean', expect: { leader: 3, values: { '3': ['a'] } } },
    { after: 'reused', expect: { values: { '1': ['a', 'b'], '3': ['a', 'c'] } } },
    { after: 'truncated', expect: { values: { '1': ['a', 'c'] }, isr: [1, 3] } },
  ],
  breaks: [
    { invariant: 'noCommittedLoss', at: 'unclean' },
    { invariant: 'ackedAllDurable', at: 'unclean' },
    { invariant: 'isrHoldsCommitted', at: 'unclean' },
    { invariant: 'uncleanExclusion', at: 'unclean' },
    { invariant: 'consistentRead', at: 'truncated' },
  ],
});
