import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/**
 * The bug fixed by KIP-279. Follows the recorded run generations/1.1.1/unknown-epoch. The elections
 * in that run were unclean. Here the ELR keeps them clean, so the incomplete response is the only
 * cause of the divergence.
 */
export const scenario = defineScenario({
  id: 'answer-without-epoch',
  number: 'K7.2',
  chapter: 'Bugs fixed in earlier Kafka releases',
  title: 'Logs diverge when the leader’s response omits the epoch',
  summary:
    'Before Kafka 2.0, a leader returned an epoch’s end offset without naming the epoch. A follower truncates too little, and the logs diverge.',
  level: 'advanced',
  keywords: [
    'log divergence',
    'log truncation',
    'data loss',
    'fast leader failover',
    'inconsistent reads',
    'OffsetsForLeaderEpoch',
    'KIP-279',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'Logs diverge after rapid leader changes, even with leader epochs',
      href: 'https://github.com/apache/kafka/pull/4882',
    },
    { of: 'recording', run: 'generations/1.1.1/unknown-epoch' },
    { of: 'proposal', id: 'KIP-279' },
  ],
  covers: ['fast elections'],
  internals: ['eligibleLeaderReplicas'],
  config: olderKafka('epochInReply'),
  opensAt: 'x0',
  start: {
    label: 'start',
    name: 'Truncation before Kafka 2.0',
    text: 'Before Kafka 2.0, a leader reported where an epoch ended without saying which epoch it meant. The bug affected versions 0.11 to 1.1. This scenario simulates Kafka 4.4 without the fix.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a0'] } },
    { command: { type: 'advanceClock', ms: 9 } },
    { command: { type: 'produce', acks: 'all', values: ['a1'] } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'equal',
        name: 'Two records are committed',
        text: 'Records “a0” and “a1” are committed on all three replicas.',
      },
    },
    { command: { type: 'crash', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'epoch 1',
        name: 'Broker 2 is elected',
        text: 'Broker 1 crashes, and broker 2 becomes the leader in epoch 1.',
      },
    },
    { command: { type: 'pause', node: 3 } },
    { command: { type: 'advanceClock', ms: 11_000 } },
    { command: { type: 'produce', acks: '1', values: ['x0'] } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'x0',
        name: 'Only broker 2 has “x0”',
        text: 'Broker 2 appends “x0” at offset 2 in epoch 1. No other broker gets the record, because broker 3 has frozen and been fenced.',
      },
    },
    { command: { type: 'pause', node: 2 } },
    { command: { type: 'advanceClock', ms: 11_000 } },
    { command: { type: 'resume', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'epoch 3',
        name: 'Broker 3 is elected',
        text: 'Broker 2 freezes, and broker 3 resumes and becomes the leader in epoch 3. The election is clean, because broker 3 is an eligible leader replica (ELR) with every committed record.',
      },
    },
    { command: { type: 'produce', acks: '1', values: ['y0'] } },
    { command: { type: 'advanceClock', ms: 9 } },
    { command: { type: 'produce', acks: '1', values: ['y1'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'y0 y1',
        name: 'The logs diverge',
        text: 'Broker 3 appends “y0” and “y1” at offsets 2 and 3 in epoch 3. Brokers 2 and 3 now have different records at offset 2.',
      },
    },
    { command: { type: 'pause', node: 3 } },
    { command: { type: 'advanceClock', ms: 11_000 } },
    { command: { type: 'resume', node: 2 } },
    { command: { type: 'advanceClock', ms: 1_000 } },
    { command: { type: 'produce', acks: '1', values: ['z0'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'z0',
        name: 'Broker 2 is elected again',
        text: 'Broker 3 freezes, and broker 2 resumes and becomes the leader in epoch 5. The new leader appends “z0” at offset 3.',
        subject: { topics: ['leaderEpoch', 'produce'] },
      },
    },
    { command: { type: 'resume', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 16 },
      beat: {
        label: 'asked',
        name: 'The response omits the epoch',
        text: 'Broker 3 resumes and fetches, and the leader tells it to truncate to offset 3. Broker 3’s last epoch is 3, which the leader never saw. The leader returns the end offset of epoch 1 instead, without naming that epoch.',
        subject: { topics: ['fetchResponse', 'truncation'], brokers: [2, 3] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 2 },
      beat: {
        label: 'cut',
        name: 'Too little is truncated',
        text: 'Broker 3 truncates to offset 3, assuming that its own epoch 3 ended there. That removes “y1” but leaves “y0” at offset 2, where the leader has “x0”.',
      },
      question: {
        ask: 'Broker 3 has “a0”, “a1”, “y0” and “y1”, and the leader’s response contains only offset 3. What will broker 3’s log end offset be?',
        about: { of: 'logEndOffset', broker: 3 },
        choices: [
          { answer: 3 },
          {
            answer: 2,
            ifOnly:
              'the response also names the epoch, as it has since Kafka 2.0, so that broker 3 can truncate further',
          },
          { answer: 4, ifOnly: 'the leader has found no divergence' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 2_000 },
      beat: {
        label: 'committed',
        name: 'Broker 3 joins the ISR',
        text: 'Broker 3 replicates “z0” and joins the ISR, and the high watermark advances to 4. The two replicas now have different committed records at offset 2, and nothing will ever compare them again.',
        subject: { topics: ['isr', 'highWatermark', 'truncation'] },
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        name: 'Consumer reads “x0”',
        text: 'A consumer reads “x0” at offset 2.',
      },
    },
    { command: { type: 'crash', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'epoch 6',
        name: '“x0” is lost',
        text: 'Broker 2 crashes, and broker 3 wins a clean election without “x0”.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read again',
        name: 'Consumer reads “y0”',
        text: 'The consumer now reads “y0” at offset 2, where it read “x0” before. Kafka 2.0 (KIP-279) added the epoch to the response, so a follower can truncate back to an epoch that both logs share.',
      },
    },
  ],
  checks: [
    { after: 'x0', expect: { leader: 2, isr: [2], elr: [3], values: { 2: ['a0', 'a1', 'x0'] } } },
    { after: 'epoch 3', expect: { leader: 3, leaderEpoch: 3, isr: [3], elr: [2] } },
    {
      after: 'z0',
      expect: {
        leader: 2,
        leaderEpoch: 5,
        values: { 2: ['a0', 'a1', 'x0', 'z0'], 3: ['a0', 'a1', 'y0', 'y1'] },
      },
    },
    { after: 'asked', expect: { logEndOffset: { 3: 4 }, inFlight: ['FetchReply'] } },
    { after: 'cut', expect: { values: { 3: ['a0', 'a1', 'y0'] } } },
    {
      after: 'committed',
      expect: {
        isr: [2, 3],
        highWatermark: 4,
        values: { 2: ['a0', 'a1', 'x0', 'z0'], 3: ['a0', 'a1', 'y0', 'z0'] },
      },
    },
    { after: 'read', expect: { readValues: ['a0', 'a1', 'x0', 'z0'] } },
    { after: 'epoch 6', expect: { leader: 3, leaderEpoch: 6 } },
    { after: 'read again', expect: { readValues: ['a0', 'a1', 'y0', 'z0'] } },
  ],
  breaks: [
    { invariant: 'isrHoldsCommitted', at: 'committed' },
    { invariant: 'consistentRead', at: 'committed' },
    { invariant: 'logMatching', at: 'committed' },
    { invariant: 'noCommittedLoss', at: 'epoch 6' },
  ],
});
