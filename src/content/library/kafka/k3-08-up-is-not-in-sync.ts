import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Rules CS-2, EX-3, PR-2 row 5: a rolling restart that does not wait for the restarted broker to rejoin the ISR. */
export const scenario = defineScenario({
  id: 'up-is-not-in-sync',
  number: 'K3.8',
  chapter: 'Rejoining the ISR',
  title: 'A rolling restart that does not wait for the ISR',
  summary:
    'An operator stops the next broker as soon as the previous one is running. That broker is still catching up, so writes are rejected.',
  level: 'intermediate',
  keywords: [
    'readiness probe',
    'health check',
    'Kubernetes',
    'Strimzi',
    'outage',
    'under min ISR',
    'UnderMinIsrPartitionCount',
    'UnderReplicatedPartitions',
    'NOT_ENOUGH_REPLICAS',
    'NotEnoughReplicasException',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: '“Pod ready” is not “in sync”',
      href: 'https://github.com/strimzi/strimzi-kafka-operator/issues/3749',
    },
  ],
  config: { ...kafkaCluster(), replicaFetchMaxBytes: 100 },
  opensAt: 'up',
  start: {
    label: 'start',
    name: 'Three brokers in the ISR',
    text: 'All three brokers are in the ISR, and both followers are about to be restarted. Broker 1 is the leader, and min.insync.replicas is 2. Each fetch returns only one batch.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 600 } },
    { command: { type: 'shutdown', broker: 3 } },
    { command: { type: 'advanceClock', ms: 100 } },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    { command: { type: 'produce', acks: 'all', values: ['c'] } },
    { command: { type: 'produce', acks: 'all', values: ['d'] } },
    {
      command: { type: 'advanceClock', ms: 10_000 },
      beat: {
        label: 'stop 3',
        name: 'Broker 3 is down',
        text: 'Broker 3 is shut down first. While it is down, “b”, “c” and “d” are committed on brokers 1 and 2, and the high watermark reaches 4.',
        subject: { topics: ['isr', 'highWatermark'] },
      },
    },
    { command: { type: 'setLink', from: 1, to: 3, state: 'open', delayMs: 1_000 } },
    { command: { type: 'start', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 3_600 },
      beat: {
        label: 'up',
        name: 'Broker 3 is up but behind',
        text: 'Broker 3 is running and looks healthy, but it is not in the ISR yet. It has only one of the four records, and each fetch response takes 1 s to reach it.',
        subject: { topics: ['isr', 'lag'] },
      },
    },
    {
      command: { type: 'shutdown', broker: 2 },
      beat: {
        label: 'stop 2',
        name: 'Broker 2 stops too early',
        text: 'The operator sees that broker 3 is running and shuts down broker 2.',
      },
    },
    { command: { type: 'advanceClock', ms: 100 } },
    {
      command: { type: 'produce', acks: 'all', values: ['e'] },
      beat: {
        label: 'send e',
        name: 'Producer sends “e”',
        text: 'A producer sends “e” with acks=all. Two of the three brokers are running.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'refused',
        name: '“e” is rejected',
        text: 'The leader rejects “e” with NOT_ENOUGH_REPLICAS, because it is the only ISR member. If broker 1 also stopped now, the partition would go offline even though broker 3 is running.',
      },
      question: {
        ask: 'Brokers 1 and 3 are running, but broker 3 is still catching up. min.insync.replicas is 2. What will happen to “e”?',
        corrects: 'M42',
        about: { of: 'request', sentAt: 'send e' },
        choices: [
          { answer: 'NOT_ENOUGH_REPLICAS' },
          {
            answer: 'acknowledged',
            ifOnly: 'the operator waited for broker 3 to rejoin the ISR before stopping broker 2',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 2_500 },
      beat: {
        label: 'in sync',
        name: 'Broker 3 rejoins the ISR',
        text: 'Broker 3 catches up and rejoins the ISR. The operator should have waited until this point before stopping broker 2.',
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['f'] },
      beat: {
        label: 'send f',
        name: 'Producer sends “f”',
        text: 'A producer sends “f” with acks=all.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_050 },
      beat: {
        label: 'accepted',
        name: '“f” is acknowledged',
        text: 'The leader acknowledges “f” as soon as broker 3 has it. The leader counts as an ISR member, so one follower is enough to satisfy min.insync.replicas=2.',
      },
      question: {
        ask: 'The ISR is {1, 3}: the leader and one follower. min.insync.replicas is 2. What will the status of “f” be a second from now?',
        corrects: 'M17',
        about: { of: 'request', sentAt: 'send f' },
        choices: [
          { answer: 'acknowledged' },
          {
            answer: 'NOT_ENOUGH_REPLICAS',
            ifOnly: 'the leader does not count toward min.insync.replicas',
          },
        ],
      },
    },
  ],
  checks: [
    { after: 'stop 3', expect: { isr: [1, 2], fenced: [3], highWatermark: 4 } },
    { after: 'up', expect: { fenced: [], isr: [1, 2], logEndOffset: { 1: 4, 3: 1 } } },
    {
      after: 'refused',
      expect: { requests: { 'send e': 'NOT_ENOUGH_REPLICAS' }, isr: [1], elr: [2], fenced: [2] },
    },
    { after: 'in sync', expect: { isr: [1, 3], logEndOffset: { 3: 4 } } },
    { after: 'accepted', expect: { requests: { 'send f': 'acknowledged' }, highWatermark: 5 } },
  ],
  breaks: [],
});
