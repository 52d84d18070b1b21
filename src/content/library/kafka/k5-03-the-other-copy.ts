import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * The last replica standing, with the ELR enabled. K7.10 shows the same failure without it. Broker
 * 3 freezes instead of crashing, so it returns with an intact log and does not register again.
 * Rules ELR-1, RG-3, RG-4, EL-4, HW-1.
 */
export const scenario = defineScenario({
  id: 'the-other-copy',
  number: 'K5.3',
  chapter: 'Losing every in-sync replica',
  title: 'The ELR prevents data loss when the last replica crashes',
  summary:
    'The last in-sync replica crashes and restarts with an empty log. The controller waits for an eligible replica that still has the data.',
  level: 'advanced',
  keywords: [
    'last replica standing',
    'unclean shutdown',
    'power failure',
    'page cache',
    'fsync',
    'offline partition',
    'NOT_ENOUGH_REPLICAS',
    'NotEnoughReplicasException',
    'KIP-966',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'Last replica standing',
      href: 'https://jack-vanlightly.com/blog/2023/8/17/kafka-kip-966-fixing-the-last-replica-standing-issue',
    },
    {
      of: 'case',
      title: 'Unflushed records are lost after a crash',
      href: 'https://jack-vanlightly.com/blog/2023/4/24/why-apache-kafka-doesnt-need-fsync-to-be-safe',
    },
    { of: 'recording', run: 'named/lost-log-leader-crash-elr' },
    { of: 'proposal', id: 'KIP-966' },
  ],
  covers: ['last replica standing'],
  internals: ['eligibleLeaderReplicas', 'savedState'],
  config: kafkaCluster(),
  opensAt: 'b',
  start: {
    label: 'start',
    name: 'Three brokers in sync',
    text: 'All three brokers are in the ISR, and min.insync.replicas is 2.',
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
    { command: { type: 'crash', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 10_000 },
      beat: {
        label: '2 is out',
        name: 'Broker 2 crashes',
        text: 'Broker 2 crashes, and the ISR shrinks to {1, 3}.',
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'b',
        name: '“b” is committed',
        text: 'Record “b” is committed on brokers 1 and 3. Two copies satisfy min.insync.replicas. Both are only in the page cache, because brokers do not flush to disk before a record is acknowledged.',
        subject: { topics: ['highWatermark', 'disk'], brokers: [1, 3] },
      },
    },
    { command: { type: 'pause', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 10_500 },
      beat: {
        label: 'alone',
        name: 'Broker 3 moves to the ELR',
        text: 'Broker 3 freezes and moves from the ISR to the eligible leader replicas (ELR). Nothing can be committed below min.insync.replicas, so broker 3 has every committed record. Broker 2 is not eligible, because it left earlier and missed “b”.',
      },
      question: {
        ask: 'With min.insync.replicas=2, broker 2 left the ISR first, and now broker 3 drops out too. Which brokers will be in the ELR?',
        about: { of: 'elr' },
        choices: [
          { answer: [3] },
          { answer: [2, 3], ifOnly: 'every former ISR member stays eligible' },
          { answer: [], ifOnly: 'eligible leader replicas are disabled' },
        ],
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['c'] } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'refused',
        name: '“c” is rejected',
        text: 'The leader rejects “c” with NOT_ENOUGH_REPLICAS. The request uses acks=all and the ISR is too small, so nothing is written.',
      },
    },
    {
      command: { type: 'crash', node: 1, keep: 0 },
      beat: {
        label: 'crash 1',
        name: 'Broker 1 loses its log',
        text: 'Broker 1 loses power before any of its log is flushed to disk. Its copies of “a” and “b” are gone.',
        subject: { topics: ['disk', 'truncation'], brokers: [1] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'nobody',
        name: 'The partition goes offline',
        text: 'Broker 1’s session expires, and the partition goes offline. The ELR is {1, 3}, but neither broker is available. The controller does not know that broker 1 has lost data.',
        subject: { topics: ['heartbeats', 'leaderEpoch', 'controller'] },
      },
    },
    { command: { type: 'start', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 4_000 },
      beat: {
        label: '1 is back',
        name: 'Broker 1 leaves the ELR',
        text: 'Broker 1 restarts, but the controller removes it from the ELR instead of electing it. Broker 1 has no clean-shutdown marker, so its log may be incomplete. Only broker 3 is still eligible.',
        subject: { topics: ['controller', 'isr'] },
      },
      question: {
        ask: 'The ELR is {1, 3}, and broker 3 is still frozen. Who will be the leader after broker 1 restarts from its crash?',
        corrects: 'M39',
        about: { of: 'leader' },
        choices: [
          { answer: 'none' },
          {
            answer: 1,
            ifOnly:
              'the controller trusts a broker’s log after a crash, as it does when eligible leader replicas are disabled',
          },
        ],
      },
    },
    { command: { type: 'resume', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 3_000 },
      beat: {
        label: '3 leads',
        name: 'Broker 3 is elected',
        text: 'Broker 3 resumes and is elected from the ELR in a clean election. Broker 1 fetches “a” and “b” from the new leader and rejoins the ISR.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        name: 'No committed record is lost',
        text: 'A consumer reads “a” and “b”. One broker crashed, one froze and one lost its log, yet every committed record survived.',
      },
    },
  ],
  checks: [
    { after: 'b', expect: { isr: [1, 3], highWatermark: 2, promises: { acknowledged: 2 } } },
    { after: 'alone', expect: { isr: [1], elr: [3], leader: 1 } },
    { after: 'refused', expect: { promises: { refused: 1 } } },
    { after: 'crash 1', expect: { logEndOffset: { 1: 0, 2: 1, 3: 2 } } },
    { after: 'nobody', expect: { leader: null, isr: [], elr: [1, 3], lastKnownLeader: 1 } },
    { after: '1 is back', expect: { leader: null, elr: [3], fenced: [2, 3] } },
    {
      after: '3 leads',
      expect: { leader: 3, isr: [1, 3], elr: [], recovering: false, values: { 1: ['a', 'b'] } },
    },
    { after: 'read', expect: { readValues: ['a', 'b'], promises: { acknowledged: 2, lost: 0 } } },
  ],
  breaks: [],
});
