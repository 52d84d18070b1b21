import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * The sessions expire one by one, so the controller elects a broker that is already down. That
 * broker becomes the last known leader, and it is the one that lost a record. Rules RG-8, FN-2,
 * EL-3, ELR-1, ELR-4, ELR-5, TR-4.
 */
export const scenario = defineScenario({
  id: 'power-cut',
  number: 'K5.11',
  chapter: 'Losing every in-sync replica',
  title: 'A power failure on every broker loses an acks=all record',
  summary:
    'All brokers lose power at the same time. One of them loses an unflushed record and is later elected, so the others truncate it too.',
  level: 'advanced',
  keywords: [
    'data loss',
    'power outage',
    'correlated failure',
    'fsync',
    'page cache',
    'unclean shutdown',
    'last known leader',
    'log truncation',
    'KAFKA-3919',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'After a power failure, the first broker to start becomes the leader',
      href: 'https://issues.apache.org/jira/browse/KAFKA-3919',
    },
    {
      of: 'case',
      title: 'Unflushed records are lost after a crash',
      href: 'https://www.redpanda.com/blog/why-fsync-is-needed-for-data-safety-in-kafka-or-non-byzantine-protocols',
    },
    { of: 'recording', run: 'named/last-known-leader-dead' },
  ],
  internals: ['eligibleLeaderReplicas', 'savedState'],
  config: kafkaCluster(),
  opensAt: 'b',
  start: {
    label: 'start',
    name: 'One shared power supply',
    text: 'All three brokers are in the ISR and share one power supply. The topic has min.insync.replicas=2, and unclean leader election is disabled.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 6_000 },
      beat: {
        label: 'a',
        name: '“a” is committed',
        text: 'Record “a” is committed on all three brokers, several seconds before the next write.',
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 700 },
      beat: {
        label: 'b',
        name: '“b” is only in memory',
        text: 'Record “b” is committed and acknowledged with acks=all. All three brokers have it in the page cache, and the operating system decides when to flush it to disk.',
        subject: { topics: ['produce', 'disk'] },
      },
    },
    { command: { type: 'crash', node: 1 } },
    { command: { type: 'crash', node: 3 } },
    {
      command: { type: 'crash', node: 2, keep: 1 },
      beat: {
        label: 'power cut',
        name: 'The power fails',
        text: 'The power fails, and broker 2 loses “b”. Its operating system had flushed “a” to disk, but not “b”. Brokers 1 and 3 happen to keep both records.',
        subject: { topics: ['disk', 'truncation'], brokers: [2] },
      },
      question: {
        ask: 'Record “b” was acknowledged with acks=all, and now all three brokers lose power. In the worst case, which of these logs is broker 2 left with?',
        corrects: 'M13',
        about: { of: 'values', broker: 2 },
        choices: [
          { answer: ['a'] },
          {
            answer: ['a', 'b'],
            ifOnly: 'brokers flush every record to disk before it is acknowledged',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 7_400 },
      beat: {
        label: 'first out',
        name: 'Broker 3 is fenced',
        text: 'Broker 3’s session expires first, and the ISR shrinks to {1, 2}. The controller has its own power supply, so it keeps running and fences the brokers one by one.',
        subject: { topics: ['heartbeats', 'isr'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_130 },
      beat: {
        label: 'on paper',
        name: 'Broker 2 elected while down',
        text: 'The controller fences broker 1 and elects broker 2, which is also down. Broker 2 is in the ISR and its session has not expired yet, so the controller assumes that it is running.',
        subject: { topics: ['heartbeats', 'leaderEpoch'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_130 },
      beat: {
        label: 'nobody',
        name: 'The partition goes offline',
        text: 'Broker 2’s session expires, and the partition goes offline. Brokers 1 and 2 are eligible leader replicas (ELR). Broker 2 is recorded as the last known leader, although it never acted as leader.',
        subject: { topics: ['heartbeats', 'leaderEpoch', 'controller'] },
      },
    },
    { command: { type: 'start', node: 3 } },
    { command: { type: 'start', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 4_000 },
      beat: {
        label: 'two back',
        name: 'Brokers 1 and 3 return',
        text: 'Brokers 1 and 3 restart with both records, but neither can be elected. Broker 3 was never in the ELR. Broker 1 is removed from the ELR because it has no clean-shutdown marker.',
        subject: { topics: ['controller', 'isr'] },
      },
      question: {
        ask: 'The ELR is {1, 2}. Brokers 1 and 3 restart after the power failure with every committed record. Who will be the leader?',
        corrects: 'M39',
        about: { of: 'leader' },
        choices: [
          { answer: 'none' },
          { answer: 1, ifOnly: 'broker 1 shut down cleanly instead of crashing' },
          {
            answer: 3,
            ifOnly:
              'the controller elects the first broker to come back, or a majority of replicas is enough',
          },
        ],
      },
    },
    { command: { type: 'start', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 3_340 },
      beat: {
        label: 'elected',
        name: 'Broker 2 is elected',
        text: 'Broker 2 restarts without “b” and is elected as the last known leader. Its crash removes it from the ELR too, which leaves no other candidate. Brokers 1 and 3 still have “b”.',
      },
      question: {
        ask: 'The ISR is empty and the ELR is {2}. Broker 2 restarts without “b”, while brokers 1 and 3 still have it. Who will be the leader?',
        corrects: 'M36',
        about: { of: 'leader' },
        choices: [
          { answer: 2 },
          { answer: 1, ifOnly: 'the controller compares the logs and chooses the longest' },
          { answer: 'none', ifOnly: 'the controller cannot fall back to the last known leader' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 3_000 },
      beat: {
        label: 'b is cut',
        name: 'The followers truncate “b”',
        text: 'Brokers 1 and 3 truncate “b” to match the leader. Leader epochs keep the logs consistent, but an acknowledged record is lost. In Kafka 0.9, followers could keep such records and diverge from the leader.',
      },
      question: {
        ask: 'The new leader has only “a”. Brokers 1 and 3 also have “b”, which was acknowledged with acks=all. Which records will broker 3 end up with?',
        corrects: 'M38',
        about: { of: 'values', broker: 3 },
        choices: [
          { answer: ['a'] },
          {
            answer: ['a', 'b'],
            ifOnly: 'a record is safe once it is on two of the three disks',
          },
        ],
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        name: 'Consumer reads only “a”',
        text: 'A consumer reads only “a”. Replication protects against independent failures. To survive a shared failure such as a power outage, place the replicas in separate racks or availability zones.',
      },
    },
  ],
  checks: [
    { after: 'b', expect: { highWatermark: 2, promises: { acknowledged: 2 } } },
    { after: 'power cut', expect: { logEndOffset: { 1: 2, 2: 1, 3: 2 } } },
    { after: 'first out', expect: { leader: 1, isr: [1, 2], elr: [], fenced: [3] } },
    {
      after: 'on paper',
      expect: { leader: 2, leaderEpoch: 1, isr: [2], elr: [1], fenced: [1, 3] },
    },
    { after: 'nobody', expect: { leader: null, isr: [], elr: [1, 2], lastKnownLeader: 2 } },
    { after: 'two back', expect: { leader: null, elr: [2], fenced: [2] } },
    { after: 'elected', expect: { leader: 2, isr: [2], recovering: true } },
    {
      after: 'b is cut',
      expect: { isr: [1, 2, 3], logEndOffset: { 1: 1, 2: 1, 3: 1 }, promises: { lost: 1 } },
    },
    { after: 'read', expect: { readValues: ['a'] } },
  ],
  breaks: [
    { invariant: 'noCommittedLoss', at: 'elected' },
    { invariant: 'ackedAllDurable', at: 'elected' },
    { invariant: 'isrHoldsCommitted', at: 'elected' },
    { invariant: 'uncleanExclusion', at: 'elected' },
  ],
});
