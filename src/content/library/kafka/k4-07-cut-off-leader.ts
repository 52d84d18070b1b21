import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * Rules PR-10, PR-11, FN-4, BF-3, FF-2 row 5, TR-4: two brokers act as the leader, but only one of them can commit.
 */
export const scenario = defineScenario({
  id: 'cut-off-leader',
  number: 'K4.7',
  chapter: 'Leader failover',
  title: 'A network partition isolates the leader',
  summary:
    'An isolated leader keeps acknowledging acks=1 writes but cannot commit them. It truncates those records when the network is restored.',
  level: 'intermediate',
  keywords: [
    'split brain',
    'zombie leader',
    'two leaders',
    'data loss',
    'stale read',
    'log truncation',
    'NOT_LEADER_OR_FOLLOWER',
    'NotLeaderOrFollowerException',
    'CAP theorem',
    'consistency',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'An isolated leader keeps acknowledging',
      href: 'https://conduktor.io/blog/kafka-network-partition-split-brain-failures',
    },
    {
      of: 'case',
      title: 'Two leaders',
      href: 'https://github.com/confluentinc/librdkafka/issues/2456',
    },
  ],
  covers: ['zombie leader'],
  internals: ['sessions'],
  config: kafkaCluster(),
  opensAt: 'waits',
  start: {
    label: 'start',
    name: 'Broker 1 is the leader',
    text: 'Broker 1 is the leader in epoch 0, and all three brokers are in the ISR.',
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
    { command: { type: 'setLink', from: 2, to: 1, state: 'cut' } },
    { command: { type: 'setLink', from: 1, to: 2, state: 'cut' } },
    { command: { type: 'setLink', from: 3, to: 1, state: 'cut' } },
    { command: { type: 'setLink', from: 1, to: 3, state: 'cut' } },
    { command: { type: 'setLink', from: 'controller', to: 1, state: 'cut' } },
    {
      command: { type: 'setLink', from: 1, to: 'controller', state: 'cut' },
      beat: {
        label: 'cut off',
        name: 'Leader is isolated',
        text: 'A network partition separates broker 1 from the controller and both followers. Producers and consumers can still reach broker 1.',
      },
    },
    {
      command: { type: 'produce', acks: '1', values: ['b'], broker: 1 },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'A producer sends “b” to broker 1 with acks=1.',
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['c'], broker: 1 },
      beat: {
        label: 'send c',
        name: 'Producer sends “c”',
        text: 'Another producer sends “c” to broker 1 with acks=all.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'waits',
        name: 'Only “b” is acknowledged',
        text: 'Broker 1 appends both records and acknowledges “b”. A leader does not contact any other node before appending. The request for “c” waits for the whole ISR.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 9_000 },
      beat: {
        label: 'two leaders',
        name: 'Two brokers act as leader',
        text: 'The controller elects broker 2, but broker 1 still acts as the leader. Brokers do not step down on their own. Broker 1 cannot shrink its ISR without the controller, so “c” keeps waiting.',
      },
      question: {
        ask: 'Broker 1 will stay isolated for another 9 s. What will the status of the acks=all request for “c” be by then?',
        corrects: 'M44',
        about: { of: 'request', sentAt: 'send c' },
        choices: [
          { answer: 'pending' },
          {
            answer: 'acknowledged',
            ifOnly:
              'min.insync.replicas is 1 and a leader can shrink the ISR on its own within 9 s',
          },
          {
            answer: 'NOT_LEADER_OR_FOLLOWER',
            ifOnly: 'an isolated leader steps down on its own',
          },
        ],
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['d'], broker: 2 },
      beat: {
        label: 'send d',
        name: 'Producer sends “d”',
        text: 'A producer that knows about the new leader sends “d” to broker 2.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'ack d',
        name: '“d” takes offset 1',
        text: 'Record “d” is committed at offset 1 on the new ISR, brokers 2 and 3. Broker 1 has “b” at the same offset, so the logs have diverged.',
        subject: { topics: ['produce', 'truncation'] },
      },
    },
    { command: { type: 'read', offset: 0, max: 0, broker: 1 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read at 1',
        name: 'Old leader serves only “a”',
        text: 'A consumer that still fetches from broker 1 gets only “a”. The result is stale but correct. Broker 1’s high watermark is stuck at 1, so it never exposes “b”.',
      },
      question: {
        ask: 'Broker 1 has “a”, “b” and “c” and still believes that it is the leader. “b” was acknowledged. What will a consumer get from broker 1?',
        corrects: 'M35',
        about: { of: 'readValues' },
        choices: [
          { answer: ['a'] },
          { answer: ['a', 'b'], ifOnly: 'consumers can read every acknowledged record' },
          {
            answer: ['a', 'b', 'c'],
            ifOnly: 'consumers can read every record in the leader’s log',
          },
        ],
      },
    },
    { command: { type: 'setLink', from: 1, to: 2, state: 'open' } },
    { command: { type: 'setLink', from: 2, to: 1, state: 'open' } },
    { command: { type: 'setLink', from: 1, to: 3, state: 'open' } },
    { command: { type: 'setLink', from: 3, to: 1, state: 'open' } },
    { command: { type: 'setLink', from: 'controller', to: 1, state: 'open' } },
    {
      command: { type: 'setLink', from: 1, to: 'controller', state: 'open' },
      beat: {
        label: 'whole',
        name: 'Network is restored',
        text: 'The network is restored, and broker 1 can reach the rest of the cluster again.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_500 },
      beat: {
        label: 'cut',
        name: 'Broker 1 steps down',
        text: 'Broker 1 discovers the new leader, steps down and truncates “b” and “c”. The request for “c” fails with NOT_LEADER_OR_FOLLOWER. Record “b” is lost even though it was acknowledged.',
      },
      question: {
        ask: 'The request for “c” is still waiting at broker 1, which is about to find out that broker 2 is the leader. What response will the producer get?',
        about: { of: 'request', sentAt: 'send c' },
        choices: [
          { answer: 'NOT_LEADER_OR_FOLLOWER' },
          {
            answer: 'acknowledged',
            ifOnly: 'a new leader takes over the old leader’s waiting requests',
          },
          { answer: 'FENCED_LEADER_EPOCH', ifOnly: 'produce requests carry a leader epoch' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 6_000 },
      beat: {
        label: 'as one',
        name: 'Broker 1 rejoins the ISR',
        text: 'Broker 1’s heartbeats reach the controller again, and the broker rejoins the ISR. All three logs now contain “a” and “d”.',
        subject: { topics: ['heartbeats', 'isr'] },
      },
    },
  ],
  checks: [
    {
      after: 'waits',
      expect: {
        logEndOffset: { 1: 3, 2: 1, 3: 1 },
        requests: { 'send b': 'acknowledged', 'send c': 'pending' },
      },
    },
    {
      after: 'two leaders',
      expect: {
        leader: 2,
        leaderEpoch: 1,
        isr: [2, 3],
        fenced: [1],
        beliefs: { 1: { leader: 1, isr: [1, 2, 3] }, 2: { leader: 2, isr: [2, 3] } },
      },
    },
    {
      after: 'ack d',
      expect: { requests: { 'send d': 'acknowledged' }, highWatermarks: { 1: 1, 2: 2, 3: 2 } },
    },
    { after: 'read at 1', expect: { readValues: ['a'] } },
    {
      after: 'cut',
      expect: {
        requests: { 'send b': 'lost', 'send c': 'NOT_LEADER_OR_FOLLOWER' },
        values: { 1: ['a', 'd'] },
        beliefs: { 1: { leader: 2 } },
      },
    },
    { after: 'as one', expect: { isr: [1, 2, 3], leader: 2, leaderEpoch: 1 } },
  ],
  breaks: [],
});
