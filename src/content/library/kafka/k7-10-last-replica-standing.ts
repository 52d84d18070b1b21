import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/**
 * The problem solved by KIP-966. Broker 3 freezes instead of crashing, so it returns with an intact
 * log.
 */
export const scenario = defineScenario({
  id: 'last-replica-standing',
  number: 'K7.10',
  chapter: 'Bugs fixed in earlier Kafka releases',
  title: 'The last replica standing is re-elected with an empty log',
  summary:
    'Without the ELR, the last ISR member is re-elected even after losing its log in a crash, although other replicas have every record.',
  level: 'advanced',
  keywords: [
    'data loss',
    'unclean shutdown',
    'page cache',
    'fsync',
    'log truncation',
    'eligible.leader.replicas.version',
    'KIP-966',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'The last replica standing',
      href: 'https://jack-vanlightly.com/blog/2023/8/17/kafka-kip-966-fixing-the-last-replica-standing-issue',
    },
    { of: 'recording', run: 'named/last-isr-waits' },
    { of: 'proposal', id: 'KIP-966' },
  ],
  covers: ['last replica standing'],
  internals: ['eligibleLeaderReplicas'],
  config: olderKafka('eligibleLeaderReplicas'),
  opensAt: 'alone',
  start: {
    label: 'start',
    name: 'Elections before Kafka 4.0',
    text: 'Before Kafka 4.0, there were no eligible leader replicas (ELR). The last member always stayed in the ISR. This scenario simulates Kafka 4.4 with the ELR disabled.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'committed',
        name: '“a” is committed',
        text: 'Record “a” is committed on all three replicas and acknowledged.',
      },
    },
    { command: { type: 'crash', node: 2 } },
    { command: { type: 'advanceClock', ms: 100 } },
    { command: { type: 'pause', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'alone',
        name: 'The ISR shrinks to {1}',
        text: 'Broker 2 crashes and broker 3 freezes, so the ISR shrinks to {1}. Both followers have every committed record, but the controller does not keep track of that.',
      },
    },
    {
      command: { type: 'crash', node: 1, keep: 0 },
      beat: {
        label: 'crash',
        name: 'Broker 1 loses its log',
        text: 'Broker 1 crashes and loses its entire log, which had not been flushed to disk.',
        subject: { topics: ['disk', 'truncation'], brokers: [1] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'nobody',
        name: 'The partition goes offline',
        text: 'The partition goes offline, and broker 1 stays in the ISR as its last member. No other broker can be elected, even if it comes back first.',
      },
    },
    { command: { type: 'start', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 3_510 },
      beat: {
        label: 'elected',
        name: 'Empty broker 1 is elected',
        text: 'Broker 1 restarts with an empty log and is elected, because it is in the ISR. Record “a” is lost, even though brokers 2 and 3 still have it.',
      },
      question: {
        ask: 'Broker 1, the only ISR member, restarts with an empty log. Broker 3 has “a” but is frozen. Who will be the leader?',
        corrects: 'M39',
        about: { of: 'leader' },
        choices: [
          { answer: 1 },
          {
            answer: 'none',
            ifOnly:
              'a crashed broker loses its eligibility, and the ELR keeps broker 3 as a candidate',
          },
        ],
      },
    },
    { command: { type: 'resume', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 2_000 },
      beat: {
        label: 'cut',
        name: 'Broker 3 truncates “a”',
        text: 'Broker 3 resumes and truncates “a” to match the leader’s empty log. It then rejoins the ISR.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'read',
        name: 'Consumer finds nothing',
        text: 'A consumer finds the partition empty. With the ELR (KIP-966), the controller would have skipped broker 1 and waited for broker 3. New clusters have had the ELR enabled by default since Kafka 4.1.',
      },
    },
  ],
  checks: [
    { after: 'committed', expect: { highWatermark: 1, promises: { acknowledged: 1 } } },
    { after: 'alone', expect: { isr: [1], fenced: [2, 3] } },
    { after: 'crash', expect: { logEndOffset: { 1: 0, 2: 1, 3: 1 } } },
    { after: 'nobody', expect: { leader: null, isr: [1], fenced: [1, 2, 3] } },
    { after: 'elected', expect: { leader: 1, isr: [1], logEndOffset: { 1: 0, 2: 1, 3: 1 } } },
    { after: 'cut', expect: { isr: [1, 3], logEndOffset: { 1: 0, 3: 0 } } },
    { after: 'read', expect: { readValues: [] } },
  ],
  breaks: [
    { invariant: 'isrHoldsCommitted', at: 'elected' },
    { invariant: 'noCommittedLoss', at: 'elected' },
    { invariant: 'ackedAllDurable', at: 'elected' },
  ],
});
