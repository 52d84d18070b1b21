import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * The leader’s fetch responses are dropped, which stands for a disk that is too slow to read from.
 * Rules SH-2, SH-3, HW-1, PR-9, ELR-1, EL-3, EL-4.
 */
export const scenario = defineScenario({
  id: 'sick-leader',
  number: 'K5.4',
  chapter: 'Losing every in-sync replica',
  title: 'A failing leader removes healthy followers from the ISR',
  summary:
    'A leader stops serving fetches, shrinks the ISR to itself and then crashes. One of the removed followers is elected from the ELR.',
  level: 'advanced',
  keywords: [
    'slow disk',
    'disk failure',
    'gray failure',
    'under-replicated',
    'ISR shrink',
    'replica.lag.time.max.ms',
    'IsrShrinksPerSec',
    'UnderMinIsrPartitionCount',
    'KAFKA-12241',
    'KAFKA-8733',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'A failing disk shrinks the ISR to the leader, which then crashes',
      href: 'https://issues.apache.org/jira/browse/KAFKA-12241',
    },
    {
      of: 'case',
      title: 'An unhealthy leader removes every follower from the ISR',
      href: 'https://issues.apache.org/jira/browse/KAFKA-8733',
    },
    { of: 'recording', run: 'named/elr-at-fencing' },
  ],
  internals: ['eligibleLeaderReplicas'],
  config: kafkaCluster({ lagMs: 10_000 }),
  opensAt: 'waits',
  start: {
    label: 'start',
    name: 'Three brokers in sync',
    text: 'All three brokers are in the ISR, and min.insync.replicas is 2. Here replica.lag.time.max.ms is 10 s, so the leader checks for lagging followers every 5 s.',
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
      command: { type: 'setLink', from: 1, to: 3, state: 'cut' },
      beat: {
        label: 'sick',
        name: 'The leader starts to fail',
        text: 'Broker 1 starts to fail, and its fetch responses no longer reach the followers. It still accepts writes and can reach the controller. Brokers 2 and 3 are healthy.',
      },
    },
    { command: { type: 'advanceClock', ms: 600 } },
    {
      command: { type: 'produce', acks: 'all', values: ['b'] },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'A producer sends “b” with acks=all.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 9_000 },
      beat: {
        label: 'waits',
        name: '“b” is not replicated',
        text: 'Only broker 1 has “b”, so the producer keeps waiting. Brokers 2 and 3 are still in the ISR, but they receive no records.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 100 },
      beat: {
        label: 'ISR {1}',
        name: 'The ISR shrinks to {1}',
        text: 'The leader removes both followers from the ISR after 10 s of lag. The ISR is now below min.insync.replicas, so the high watermark stays at 1 and the producer keeps waiting. Brokers 2 and 3 become eligible leader replicas (ELR).',
      },
      question: {
        ask: 'Only broker 1 has “b”, which was sent with acks=all. What is the status of that request once the ISR shrinks to {1}, below min.insync.replicas?',
        corrects: 'M09',
        about: { of: 'request', sentAt: 'send b' },
        choices: [
          { answer: 'pending' },
          {
            answer: 'acknowledged',
            ifOnly: 'acks=all needs only the current ISR, however small',
          },
          {
            answer: 'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
            ifOnly: 'this cluster runs a Kafka version older than 3.7',
          },
        ],
      },
    },
    {
      command: { type: 'crash', node: 1 },
      beat: {
        label: 'crash',
        name: 'The leader crashes',
        text: 'Broker 1’s disk fails completely, and the only member of the ISR crashes.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 8_960 },
      beat: {
        label: '2 leads',
        name: 'Broker 2 is elected',
        text: 'The controller fences broker 1 and elects broker 2 from the ELR. The election is clean, because nothing was committed after broker 2 left the ISR. Broker 1 moves to the ELR.',
      },
      question: {
        ask: 'The ISR is {1}, the ELR is {2, 3}, and unclean leader election is disabled. Who will be the leader after broker 1’s session expires?',
        about: { of: 'leader' },
        choices: [
          { answer: 2 },
          { answer: 'none', ifOnly: 'eligible leader replicas are disabled' },
          { answer: 1, ifOnly: 'the last ISR member remains the leader even after it is fenced' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 100 },
      beat: {
        label: 'ISR {2, 3}',
        name: 'Broker 3 rejoins the ISR',
        text: 'Broker 3 fetches from the new leader and rejoins the ISR. The ISR meets min.insync.replicas again, so the controller clears the ELR.',
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['c'] } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'c',
        name: '“c” is committed',
        text: 'A new record, “c”, is committed at offset 1. Record “b” was never acknowledged, so its producer has to retry.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        name: 'Consumer reads “a” and “c”',
        text: 'A consumer reads “a” and “c”. Without the ELR, the partition would stay offline waiting for broker 1 and its broken disk, even though two healthy replicas are available.',
      },
    },
  ],
  checks: [
    { after: 'waits', expect: { isr: [1, 2, 3], logEndOffset: { 1: 2, 2: 1, 3: 1 } } },
    {
      after: 'ISR {1}',
      expect: {
        isr: [1],
        elr: [2, 3],
        highWatermark: 1,
        requests: { 'send b': 'pending' },
        fenced: [],
      },
    },
    { after: 'crash', expect: { requests: { 'send b': 'unknown' } } },
    {
      after: '2 leads',
      expect: { leader: 2, leaderEpoch: 1, isr: [2], elr: [1, 3], recovering: false, fenced: [1] },
    },
    { after: 'ISR {2, 3}', expect: { isr: [2, 3], elr: [] } },
    { after: 'c', expect: { highWatermark: 2, promises: { acknowledged: 2, lost: 0 } } },
    { after: 'read', expect: { readValues: ['a', 'c'] } },
  ],
  breaks: [],
});
