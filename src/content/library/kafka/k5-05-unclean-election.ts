import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * The leader’s links fail one after the other, so broker 3 misses one record and broker 2 misses
 * two. Rules EL-3, EL-4, EL-6, EL-8, FF-2 row 11, TR-4.
 */
export const scenario = defineScenario({
  id: 'unclean-election',
  number: 'K5.5',
  chapter: 'Losing every in-sync replica',
  title: 'Unclean leader election loses acknowledged records',
  summary:
    'A leader commits alone with min.insync.replicas=1 and then crashes. An unclean election restores service but loses two records.',
  level: 'intermediate',
  keywords: [
    'data loss',
    'log truncation',
    'Jepsen',
    'unclean.leader.election.enable',
    'min.insync.replicas',
    'OFFSET_OUT_OF_RANGE',
    'OffsetOutOfRangeException',
    'UncleanLeaderElectionsPerSec',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'The ISR shrinks to the leader, then the leader is lost',
      href: 'https://aphyr.com/posts/293-jepsen-kafka',
    },
    {
      of: 'case',
      title: 'A consumer’s offset is past the new end of the log',
      href: 'https://github.com/apache/kafka/pull/23183',
    },
    { of: 'recording', run: 'named/unclean-at-fencing' },
  ],
  covers: ['unclean election'],
  config: kafkaCluster({ minIsr: 1, lagMs: 10_000, kafka: { uncleanLeaderElection: true } }),
  opensAt: 'send b',
  start: {
    label: 'start',
    name: 'Unclean election is enabled',
    text: 'This topic puts availability ahead of durability. It has min.insync.replicas=1 and unclean.leader.election.enable=true. Producers use acks=all.',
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
    { command: { type: 'setLink', from: 1, to: 2, state: 'cut' } },
    {
      command: { type: 'produce', acks: 'all', values: ['b'] },
      beat: {
        label: 'send b',
        name: 'The link to broker 2 fails',
        text: 'The link from broker 1 to broker 2 fails, and a producer sends “b”.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 600 },
      beat: {
        label: 'b waits',
        name: '“b” waits for broker 2',
        text: 'The producer keeps waiting, although brokers 1 and 3 have “b”. Broker 2 is still in the ISR, and acks=all waits for the whole ISR regardless of min.insync.replicas.',
      },
      question: {
        ask: 'With min.insync.replicas=1, “b” reaches brokers 1 and 3 but not broker 2, which is still in the ISR. What will the status of the acks=all request be?',
        corrects: 'M03',
        about: { of: 'request', sentAt: 'send b' },
        choices: [
          { answer: 'pending' },
          {
            answer: 'acknowledged',
            ifOnly: 'acks=all with min.insync.replicas=1 is the same as acks=1',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 14_400 },
      beat: {
        label: 'b',
        name: 'Broker 2 leaves the ISR',
        text: 'Broker 2 is removed from the ISR after lagging for more than 10 s. The ISR is now {1, 3}. Both members have “b”, so the record is committed.',
      },
    },
    { command: { type: 'setLink', from: 1, to: 3, state: 'cut' } },
    { command: { type: 'advanceClock', ms: 600 } },
    { command: { type: 'produce', acks: 'all', values: ['c'] } },
    {
      command: { type: 'advanceClock', ms: 15_000 },
      beat: {
        label: 'c',
        name: 'The leader commits alone',
        text: 'Broker 3 also drops out of the ISR, and the leader commits “c” alone. The producer gets an acks=all acknowledgement for a record that has only one copy.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        name: 'Consumer reads three records',
        text: 'A consumer reads “a”, “b” and “c”. Its next fetch will start at offset 3.',
      },
    },
    {
      command: { type: 'crash', node: 1 },
      beat: {
        label: 'crash',
        name: 'The leader crashes',
        text: 'Broker 1, the only in-sync replica, crashes. Broker 2 has only “a”, while broker 3 has “a” and “b”.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 8_305 },
      beat: {
        label: 'unclean',
        name: 'Broker 2 is elected',
        text: 'The controller fences broker 1 and elects broker 2 in an unclean election. No in-sync replica is available, so the controller picks the first live broker in assignment order. The partition is marked as recovering.',
      },
      question: {
        ask: 'The only in-sync replica is down, and unclean leader election is enabled. Broker 2 has “a”, and broker 3 has “a” and “b”. Who will be the leader?',
        corrects: 'M36',
        about: { of: 'leader' },
        choices: [
          { answer: 2 },
          { answer: 3, ifOnly: 'an unclean election chooses the replica with the longest log' },
          {
            answer: 'none',
            ifOnly: 'unclean.leader.election.enable is false, which is the default',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 100 },
      beat: {
        label: 'b is cut',
        name: 'Broker 3 truncates “b”',
        text: 'Broker 3 truncates “b” to match the new leader and joins the ISR. Records “b” and “c” were acknowledged and consumed, but now they are lost. Their producers never see an error.',
      },
      question: {
        ask: 'Record “b” was committed on brokers 1 and 3, and only broker 1 has crashed. Which records will broker 3 have after it starts following broker 2?',
        corrects: 'M38',
        about: { of: 'values', broker: 3 },
        choices: [
          { answer: ['a'] },
          {
            answer: ['a', 'b'],
            ifOnly:
              'three replicas always protect a record against two failures, regardless of the settings',
          },
        ],
      },
    },
    {
      command: { type: 'read', offset: 3, max: 0 },
      beat: {
        label: 'next',
        name: 'Consumer fetches offset 3',
        text: 'The consumer fetches from the new leader at offset 3.',
        subject: { topics: ['read'], brokers: [2] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'no offset 3',
        name: 'The offset is out of range',
        text: 'The fetch fails with OFFSET_OUT_OF_RANGE, because the log now ends at offset 1. Had three new records arrived first, the consumer would have silently skipped two of them, unless it validated its position with the leader epoch.',
      },
    },
    { command: { type: 'setLink', from: 1, to: 2, state: 'open' } },
    { command: { type: 'start', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 5_000 },
      beat: {
        label: '1 is back',
        name: 'The last copies are lost',
        text: 'Broker 1 returns as a follower and truncates “b” and “c”. Those were the last copies of both records.',
      },
    },
  ],
  checks: [
    { after: 'b waits', expect: { isr: [1, 2, 3], requests: { 'send b': 'pending' } } },
    { after: 'b', expect: { isr: [1, 3], highWatermark: 2 } },
    { after: 'c', expect: { isr: [1], elr: [], highWatermark: 3, promises: { acknowledged: 3 } } },
    { after: 'read', expect: { readValues: ['a', 'b', 'c'] } },
    { after: 'crash', expect: { logEndOffset: { 1: 3, 2: 1, 3: 2 } } },
    {
      after: 'unclean',
      expect: { leader: 2, leaderEpoch: 1, isr: [2], elr: [], recovering: true, fenced: [1] },
    },
    { after: 'b is cut', expect: { isr: [2, 3], recovering: false, promises: { lost: 2 } } },
    { after: 'no offset 3', expect: { answers: { next: 'OFFSET_OUT_OF_RANGE' } } },
    { after: '1 is back', expect: { values: { 1: ['a'], 2: ['a'], 3: ['a'] } } },
  ],
  breaks: [
    { invariant: 'noCommittedLoss', at: 'unclean' },
    { invariant: 'ackedAllDurable', at: 'unclean' },
    { invariant: 'isrHoldsCommitted', at: 'unclean' },
  ],
});
