import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * A clean-shutdown marker does not prove that the log still exists. Rules RS-1, RG-3, RG-4, RG-8,
 * EL-4.
 */
export const scenario = defineScenario({
  id: 'trusted-and-empty',
  number: 'K5.10',
  chapter: 'Losing every in-sync replica',
  title: 'A broker that lost its log wins a clean election',
  summary:
    'A broker’s log is deleted after a clean shutdown. The broker is still elected, and the other replicas truncate all their records.',
  level: 'advanced',
  keywords: [
    'data loss',
    'deleted log directory',
    'operator error',
    'empty partition',
    'log truncation',
    'clean shutdown',
    'ELR',
    'KIP-966',
    'disk replacement',
    'wiped disk',
    'ephemeral storage',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'named/lost-log-elr-clean' },
    { of: 'recording', run: 'named/lost-log-leader-clean' },
    { of: 'proposal', id: 'KIP-966' },
  ],
  covers: ['log deleted after a clean shutdown'],
  internals: ['eligibleLeaderReplicas', 'savedState'],
  config: kafkaCluster(),
  opensAt: 'nobody',
  start: {
    label: 'start',
    name: 'Three brokers in sync',
    text: 'All three brokers are in the ISR, and min.insync.replicas is 2. Unclean leader election is disabled.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a', 'b'] } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'committed',
        name: 'Two records are committed',
        text: 'Records “a” and “b” are committed on all three brokers and acknowledged with acks=all.',
      },
    },
    { command: { type: 'shutdown', broker: 3 } },
    { command: { type: 'advanceClock', ms: 100 } },
    { command: { type: 'shutdown', broker: 2 } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'alone',
        name: 'Both followers shut down',
        text: 'Brokers 3 and 2 shut down cleanly, and broker 2 becomes an eligible leader replica (ELR). Each broker writes a clean-shutdown marker to show that its log was fully flushed to disk.',
        subject: { topics: ['disk', 'controller'], brokers: [2, 3] },
      },
    },
    { command: { type: 'crash', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'nobody',
        name: 'The partition goes offline',
        text: 'Broker 1 crashes, and the partition goes offline. The ISR is empty and the ELR is {1, 2}.',
      },
    },
    {
      command: { type: 'loseLog', broker: 2 },
      beat: {
        label: 'deleted',
        name: 'Broker 2’s log is deleted',
        text: 'Someone deletes the partition directory on broker 2, by mistake or to free up space. The clean-shutdown marker survives, because it is stored in the parent directory.',
      },
    },
    { command: { type: 'start', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 4_000 },
      beat: {
        label: '2 leads',
        name: 'The empty broker is elected',
        text: 'Broker 2 restarts with an empty log and wins a clean election. The controller trusts it because it is in the ELR and reports a clean shutdown. Brokers 1 and 3 still have both records on disk.',
      },
      question: {
        ask: 'Broker 2 is in the ELR and restarts after a clean shutdown, but its log is empty. With unclean leader election disabled, who will be the leader?',
        about: { of: 'leader' },
        choices: [
          { answer: 2 },
          { answer: 'none', ifOnly: 'the controller checks a broker’s log before electing it' },
        ],
      },
    },
    { command: { type: 'start', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 3_042 },
      beat: {
        label: '1 is cut',
        name: 'Broker 1 truncates its log',
        text: 'Broker 1 returns with both records and truncates its entire log. It fetches from offset 2, and the leader responds that epoch 0 ended at offset 0.',
      },
      question: {
        ask: 'Broker 1 restarts with “a” and “b”, both acknowledged with acks=all, but the leader’s log is empty. Which records will broker 1 end up with?',
        corrects: 'M38',
        about: { of: 'values', broker: 1 },
        choices: [
          { answer: [] },
          {
            answer: ['a', 'b'],
            ifOnly: 'three replicas always protect against the loss of one log',
          },
        ],
      },
    },
    { command: { type: 'start', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 5_000 },
      beat: {
        label: '3 is cut',
        name: 'The last copies are lost',
        text: 'Broker 3 returns and truncates the last copies of both records. All three replicas are now in sync and empty.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        name: 'Consumer finds nothing',
        text: 'A consumer finds the partition empty, and no client has seen an error. Together, acks=all, min.insync.replicas=2 and the ELR protect against crashes. They cannot detect a log that was deleted after a clean shutdown.',
      },
    },
  ],
  checks: [
    { after: 'alone', expect: { isr: [1], elr: [2], highWatermark: 2 } },
    { after: 'nobody', expect: { leader: null, elr: [1, 2] } },
    { after: 'deleted', expect: { logEndOffset: { 1: 2, 2: 0, 3: 2 } } },
    {
      after: '2 leads',
      expect: { leader: 2, isr: [2], elr: [1], recovering: false, leaderEpoch: 2 },
    },
    { after: '1 is cut', expect: { logEndOffset: { 1: 0, 2: 0, 3: 2 }, elr: [] } },
    { after: '3 is cut', expect: { isr: [1, 2, 3], logEndOffset: { 1: 0, 2: 0, 3: 0 } } },
    { after: 'read', expect: { readValues: [], promises: { lost: 1 } } },
  ],
  breaks: [
    { invariant: 'noCommittedLoss', at: '2 leads' },
    { invariant: 'ackedAllDurable', at: '2 leads' },
    { invariant: 'isrHoldsCommitted', at: '2 leads' },
    { invariant: 'uncleanExclusion', at: '2 leads' },
  ],
});
