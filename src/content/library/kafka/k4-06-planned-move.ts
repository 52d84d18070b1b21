import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * Rules CS-1, RG-2, EL-5, OP-1, PR-11, TR-4. The election result reaches the old leader 4 ms later than the new one,
 * and “b” arrives in between.
 */
export const scenario = defineScenario({
  id: 'planned-move',
  number: 'K4.6',
  chapter: 'Leader failover',
  title: 'A preferred leader election loses an acks=1 record',
  summary:
    'No broker fails, yet an acknowledged record is lost. The old leader accepts it just after leadership has moved back.',
  level: 'advanced',
  keywords: [
    'data loss',
    'leader rebalance',
    'controlled shutdown',
    'log truncation',
    'kafka-leader-election.sh',
    'auto.leader.rebalance.enable',
    'FENCED_LEADER_EPOCH',
    'leader imbalance',
    'leadership moves back',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'Leadership does not return to the preferred leader immediately',
      href: 'https://www.mail-archive.com/dev@kafka.apache.org/msg153797.html',
    },
    { of: 'recording', run: 'named/shutdown-leader' },
  ],
  config: kafkaCluster(),
  opensAt: 'moved',
  start: {
    label: 'start',
    name: 'Broker 1 is the leader',
    text: 'Broker 1 is the leader and is about to be restarted. It is also the preferred leader, because it comes first in the replica assignment.',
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
    {
      command: { type: 'shutdown', broker: 1 },
      beat: {
        label: 'stop 1',
        name: 'Broker 1 begins shutdown',
        text: 'Broker 1 asks the controller for a controlled shutdown.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 2_300 },
      beat: {
        label: 'moved',
        name: 'Broker 2 becomes leader',
        text: 'The controller moves leadership to broker 2 and then lets broker 1 stop. The leader epoch is now 1. Clients only have to switch to the new leader.',
      },
    },
    { command: { type: 'start', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 16_000 },
      beat: {
        label: 'back',
        name: 'Broker 1 rejoins the ISR',
        text: 'Broker 1 restarts and rejoins the ISR, but broker 2 remains the leader. The automatic rebalance that restores preferred leaders runs only every 5 minutes.',
        subject: { topics: ['isr', 'leaderEpoch'] },
      },
      question: {
        ask: 'Broker 1, the preferred leader, is restarting and will rejoin the ISR. Which broker will be the leader in 16 s?',
        corrects: 'M41',
        about: { of: 'leader' },
        choices: [
          { answer: 2 },
          { answer: 1, ifOnly: 'the preferred leader takes over as soon as it rejoins the ISR' },
        ],
      },
    },
    {
      command: { type: 'electLeader', election: 'preferred' },
      beat: {
        label: 'elect',
        name: 'Operator starts an election',
        text: 'Instead of waiting for the rebalance, an operator triggers a preferred leader election.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 34 },
      beat: {
        label: 'decided',
        name: 'Broker 1 is elected',
        text: 'The controller elects broker 1 in epoch 2. The update will reach broker 1 in 1 ms and broker 2 in 5 ms.',
      },
    },
    {
      command: { type: 'produce', acks: '1', values: ['b'], broker: 2 },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'A producer sends “b” to broker 2 with acks=1. Both the producer and broker 2 still believe that broker 2 is the leader.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'ack b',
        name: 'Old leader acknowledges “b”',
        text: 'Broker 2 acknowledges “b”, even though broker 1 has already taken over. Broker 3 copies the record. Broker 1 ignores fetch responses from epoch 1, so the new leader will never have “b”.',
        subject: { topics: ['produce', 'leaderEpoch'] },
      },
      question: {
        ask: '“b” will reach broker 2 with acks=1 after broker 1 has taken over, but before broker 2 finds out. What will happen to “b” in the end?',
        corrects: 'M14',
        about: { of: 'request', sentAt: 'send b' },
        choices: [
          { answer: 'lost' },
          {
            answer: 'acknowledged',
            ifOnly: 'a planned election waits until the new leader has every record',
          },
          {
            answer: 'NOT_LEADER_OR_FOLLOWER',
            ifOnly: 'broker 2 finds out about the election before “b” arrives',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 15 },
      beat: {
        label: 'lost',
        name: 'Followers truncate “b”',
        text: 'Brokers 2 and 3 start following broker 1 and truncate “b”. The record is lost, although a majority of replicas had it and no broker failed. With acks=all, it would never have been acknowledged.',
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['c'] } },
    {
      command: { type: 'advanceClock', ms: 1_100 },
      beat: {
        label: 'goes on',
        name: '“c” takes offset 1',
        text: 'The next record, “c”, is committed at offset 1 in epoch 2.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        name: 'Consumers never see “b”',
        text: 'A consumer reads “a” and “c”. The acknowledged record “b” is gone.',
      },
    },
  ],
  checks: [
    { after: 'moved', expect: { leader: 2, leaderEpoch: 1, isr: [2, 3], fenced: [1] } },
    { after: 'back', expect: { leader: 2, isr: [1, 2, 3], leaderEpoch: 1 } },
    {
      after: 'decided',
      expect: { leader: 1, leaderEpoch: 2, beliefs: { 1: { leader: 2 }, 2: { leader: 2 } } },
    },
    {
      after: 'ack b',
      expect: {
        logEndOffset: { 1: 1, 2: 2, 3: 2 },
        beliefs: { 1: { leader: 1 }, 2: { leader: 2 } },
      },
    },
    { after: 'lost', expect: { values: { 1: ['a'], 2: ['a'], 3: ['a'] } } },
    { after: 'goes on', expect: { highWatermark: 2, promises: { lost: 1, acknowledged: 2 } } },
    { after: 'read', expect: { readValues: ['a', 'c'] } },
  ],
  breaks: [],
});
