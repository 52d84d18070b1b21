import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Rules FN-2, UF-1 to UF-3, EX-3, CT-2. Follows the recordings named/follower-pause-short and -long. */
export const scenario = defineScenario({
  id: 'a-pause',
  number: 'K2.9',
  chapter: 'Leaving the ISR',
  title: 'Short and long GC pauses on a follower',
  summary:
    'A 5 s pause only delays a producer. A 12 s pause exceeds the session timeout, so the follower is fenced and leaves the ISR.',
  level: 'intermediate',
  keywords: [
    'garbage collection',
    'missed heartbeats',
    'fencing',
    'latency spike',
    'under-replicated',
    'UnderReplicatedPartitions',
    'broker.session.timeout.ms',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'A running broker is fenced because its heartbeats are late',
      href: 'https://github.com/apache/kafka/pull/20331',
    },
    { of: 'recording', run: 'named/follower-pause-short' },
    { of: 'recording', run: 'named/follower-pause-long' },
  ],
  internals: ['partitionEpoch', 'brokerEpochs', 'sessions'],
  config: kafkaCluster(),
  opensAt: 'pause 1',
  start: {
    label: 'start',
    name: 'Default timeouts',
    text: 'All three brokers are in the ISR, with Kafka’s default timeouts. The session timeout is 9 s, and the lag limit is 30 s.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 1_000 } },
    { command: { type: 'pause', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 600 },
      beat: {
        label: 'pause 1',
        name: 'First GC pause begins',
        text: 'Broker 3 freezes in a garbage collection pause.',
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['b'] },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'A producer sends “b” with acks=all.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 4_400 },
      beat: {
        label: 'waits',
        name: '“b” waits for broker 3',
        text: 'The producer has to wait, because broker 3 is still in the ISR. The pause has exceeded neither the 9 s session timeout nor the 30 s lag limit.',
      },
    },
    { command: { type: 'resume', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 50 },
      beat: {
        label: 'nothing',
        name: 'Broker 3 resumes in time',
        text: 'Broker 3 resumes after 5 s and fetches “b”, so the leader acknowledges the record. The ISR never changed, and the partition epoch is still 0.',
      },
    },
    { command: { type: 'advanceClock', ms: 2_950 } },
    { command: { type: 'pause', node: 3 } },
    { command: { type: 'advanceClock', ms: 600 } },
    {
      command: { type: 'produce', acks: 'all', values: ['c'] },
      beat: {
        label: 'send c',
        name: 'Second GC pause begins',
        text: 'Broker 3 freezes again, and a producer sends “c” with acks=all.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_400 },
      beat: {
        label: 'fenced',
        name: 'Controller fences broker 3',
        text: 'This time broker 3’s session expires, and the controller fences it. The broker is removed from the ISR just as if it had crashed. Record “c” is acknowledged with copies on brokers 1 and 2.',
        subject: { topics: ['heartbeats', 'isr'] },
      },
      question: {
        ask: 'This pause will last 12 s. The lag limit is 30 s, and the session timeout is 9 s. What will the ISR be when the pause ends?',
        corrects: 'M20',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2] },
          {
            answer: [1, 2, 3],
            ifOnly: 'only the 30 s lag limit can remove a follower from the ISR',
          },
        ],
      },
    },
    { command: { type: 'resume', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 40 },
      beat: {
        label: 'unfenced',
        name: 'Broker 3 is unfenced',
        text: 'Broker 3 resumes, and the controller unfences it after its first heartbeat. It keeps its broker epoch and does not register again. It fetches “c” before the leader sees the unfencing, so it cannot rejoin the ISR yet.',
        subject: { topics: ['heartbeats'], brokers: [3] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'back',
        name: 'Broker 3 rejoins the ISR',
        text: 'Broker 3 rejoins the ISR with its next fetch, half a second later. Leaving and rejoining have brought the partition epoch to 2. The leader epoch is still 0, because the leader never changed.',
      },
      question: {
        ask: 'Broker 3 was removed from the ISR and is about to rejoin. What will the leader epoch be afterwards?',
        corrects: 'M43',
        about: { of: 'leaderEpoch' },
        choices: [
          { answer: 0 },
          {
            answer: 2,
            ifOnly: 'every ISR change increases the leader epoch, as it does the partition epoch',
          },
          {
            answer: 1,
            ifOnly:
              'the controller increases the leader epoch when it shrinks the ISR, as it did before Kafka 3.6',
          },
        ],
      },
    },
  ],
  checks: [
    { after: 'waits', expect: { requests: { 'send b': 'pending' }, isr: [1, 2, 3], fenced: [] } },
    {
      after: 'nothing',
      expect: { requests: { 'send b': 'acknowledged' }, isr: [1, 2, 3], partitionEpoch: 0 },
    },
    {
      after: 'fenced',
      expect: {
        isr: [1, 2],
        fenced: [3],
        partitionEpoch: 1,
        requests: { 'send c': 'acknowledged' },
        logEndOffset: { 3: 2 },
      },
    },
    { after: 'unfenced', expect: { fenced: [], isr: [1, 2], logEndOffset: { 3: 3 } } },
    { after: 'back', expect: { isr: [1, 2, 3], partitionEpoch: 2, leaderEpoch: 0 } },
  ],
  breaks: [],
});
