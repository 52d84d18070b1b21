import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Rules HW-2, SH-1 to SH-3, ST-3, AP-1, LR-3, EX-3: an ISR shrink that the leader initiates. */
export const scenario = defineScenario({
  id: 'slow-follower',
  number: 'K2.2',
  chapter: 'Leaving the ISR',
  title: 'A lagging follower is removed from the ISR',
  summary:
    'A running follower’s fetches are lost. The leader asks to shrink the ISR, and the high watermark waits until the controller confirms.',
  level: 'beginner',
  keywords: [
    'slow follower',
    'replica lag',
    'under-replicated',
    'UnderReplicatedPartitions',
    'IsrShrinksPerSec',
    'IsrExpandsPerSec',
    'produce latency',
    'replica.lag.time.max.ms',
    'replica.socket.timeout.ms',
    'AlterPartition',
  ],
  modelId: 'kafka',
  sources: [{ of: 'recording', run: 'named/lag-shrink' }],
  covers: ['slow follower'],
  internals: ['partitionEpoch'],
  config: kafkaCluster({ lagMs: 10_000 }),
  opensAt: 'waits',
  start: {
    label: 'start',
    name: 'Three brokers in the ISR',
    text: 'All three brokers are in the ISR. Here replica.lag.time.max.ms is 10 s, so the leader checks for lagging followers every 5 s.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'healthy',
        name: '“a” is committed',
        text: 'Record “a” is replicated to all three brokers and acknowledged within 8 ms. The high watermark is 1.',
      },
    },
    { command: { type: 'advanceClock', ms: 1_991 } },
    {
      command: { type: 'setLink', from: 3, to: 1, state: 'cut' },
      beat: {
        label: 'cut',
        name: 'Broker 3’s fetches are lost',
        text: 'The network starts dropping all messages from broker 3 to the leader. Broker 3 is still running and can reach the controller, so it will not be fenced.',
      },
    },
    { command: { type: 'advanceClock', ms: 1_000 } },
    {
      command: { type: 'produce', acks: 'all', values: ['b'] },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'A second later, a producer sends “b” with acks=all. The leader has already responded to the last fetch it received from broker 3, and the next one was lost.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 3 },
      beat: {
        label: 'append b',
        name: 'Leader appends “b”',
        text: 'The leader appends “b” and returns it to broker 2’s waiting fetch. Broker 3 has no fetch waiting, so it receives nothing.',
        subject: { topics: ['produce', 'fetchResponse'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 3 },
      beat: {
        label: 'waits',
        name: '“b” waits for broker 3',
        text: 'Broker 3 is still in the ISR but has not fetched “b”. The high watermark stays at 1, and the producer keeps waiting. Two copies are not enough, even though min.insync.replicas is 2.',
        subject: { topics: ['isr', 'highWatermark', 'producer'] },
      },
      question: {
        ask: 'min.insync.replicas is 2. What will the high watermark be once brokers 1 and 2 have “b” and the leader knows it?',
        corrects: 'M01',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 1 },
          {
            answer: 2,
            ifOnly: 'a commit needs only min.insync.replicas copies rather than the whole ISR',
          },
        ],
      },
    },
    {
      command: { type: 'produce', acks: '1', values: ['c'] },
      beat: {
        label: 'send c',
        name: 'Producer sends “c”',
        text: 'Another producer sends “c” with acks=1.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'acks=1',
        name: '“c” is acknowledged',
        text: 'The leader acknowledges “c” immediately, because acks=1 does not wait for followers. An acknowledged record is not always visible to consumers yet.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'read',
        name: 'Consumer reads only “a”',
        text: 'A consumer gets only “a”. Consumers can read only up to the high watermark, even if later records have been acknowledged.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 7_635 },
      beat: {
        label: 'in time',
        name: 'Lag is within the limit',
        text: 'The leader runs its ISR check and keeps broker 3 in the ISR. Broker 3 was last caught up 9.1 s ago, within the 10 s limit. The number of missing records does not matter.',
        subject: { topics: ['isr', 'lag'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 4_990 },
      beat: {
        label: 'before',
        name: 'Next ISR check is due',
        text: 'Five seconds later, the leader is about to run its next ISR check. The producer of “b” is still waiting, well within its request.timeout.ms of 30 s.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 6 },
      beat: {
        label: 'proposed',
        name: 'Leader proposes ISR {1, 2}',
        text: 'The leader sends AlterPartition to remove broker 3 from the ISR. Broker 3 has lagged for 14 s, and the limit is 10 s. Until the controller confirms, the high watermark still waits for broker 3.',
      },
      question: {
        ask: 'The leader will now propose removing broker 3 from the ISR. What is the high watermark right after it sends AlterPartition?',
        corrects: 'M24',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 1 },
          { answer: 3, ifOnly: 'an ISR shrink takes effect as soon as the leader requests it' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 20 },
      beat: {
        label: 'granted',
        name: 'Controller shrinks the ISR',
        text: 'The controller shrinks the ISR to {1, 2} and increases the partition epoch to 1. It responds only after committing the change. Until then, the leader keeps waiting for broker 3.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 12 },
      beat: {
        label: 'answered',
        name: 'High watermark jumps to 3',
        text: 'The controller’s response arrives, and the high watermark jumps from 1 to 3. The leader now uses the ISR {1, 2}, and both members already have “b” and “c”.',
        subject: { topics: ['alterPartition', 'isr', 'highWatermark'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 3 },
      beat: {
        label: 'ack b',
        name: '“b” is acknowledged',
        text: 'The producer of “b” receives its acknowledgement after 12.7 s. An acks=all write waits for the current ISR, which no longer includes broker 3.',
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'read all',
        name: 'Consumer reads all records',
        text: 'A consumer can now read all three records.',
      },
    },
    { command: { type: 'advanceClock', ms: 4_310 } },
    {
      command: { type: 'setLink', from: 3, to: 1, state: 'open' },
      beat: {
        label: 'open',
        name: 'Network is restored',
        text: 'The network is restored, but broker 3 does not fetch yet. It is still waiting for a response to the lost fetch, for up to replica.socket.timeout.ms (30 s).',
      },
    },
    { command: { type: 'advanceClock', ms: 12_000 } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'gives up',
        name: 'Lost fetch times out',
        text: 'Broker 3’s lost fetch finally times out after 30 s. The broker waits for replica.fetch.backoff.ms (1 s) before it tries again.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 27 },
      beat: {
        label: 'catches up',
        name: 'Broker 3 catches up',
        text: 'Broker 3 catches up, and the leader asks the controller to add it to the ISR. Its fetch from offset 3 shows that it has reached the high watermark. From now on, new commits wait for broker 3 too.',
      },
      question: {
        ask: 'Broker 3 is about to fetch the missing records. Which ISR will the controller have at the moment broker 3’s next fetch reaches the leader?',
        corrects: 'M23',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2] },
          {
            answer: [1, 2, 3],
            ifOnly: 'the leader can change the ISR without the controller’s approval',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 33 },
      beat: {
        label: 'back',
        name: 'Broker 3 rejoins the ISR',
        text: 'The controller accepts the change, and the ISR is {1, 2, 3} again. Two ISR changes have brought the partition epoch to 2. The leader epoch is still 0.',
      },
    },
  ],
  checks: [
    { after: 'healthy', expect: { highWatermark: 1, promises: { acknowledged: 1 } } },
    {
      after: 'waits',
      expect: {
        highWatermark: 1,
        logEndOffset: { 1: 2, 2: 2, 3: 1 },
        requests: { 'send b': 'pending' },
      },
    },
    {
      after: 'acks=1',
      expect: {
        requests: { 'send b': 'pending', 'send c': 'acknowledged' },
        highWatermark: 1,
        logEndOffset: { 1: 3, 2: 3, 3: 1 },
      },
    },
    { after: 'read', expect: { readValues: ['a'] } },
    { after: 'in time', expect: { isr: [1, 2, 3], maximalIsr: null, partitionEpoch: 0 } },
    {
      after: 'proposed',
      expect: {
        isr: [1, 2, 3],
        partitionEpoch: 0,
        highWatermark: 1,
        fenced: [],
        inFlight: ['AlterPartition'],
      },
    },
    {
      after: 'granted',
      expect: {
        isr: [1, 2],
        partitionEpoch: 1,
        leaderEpoch: 0,
        highWatermark: 1,
        requests: { 'send b': 'pending' },
        beliefs: { 1: { isr: [1, 2, 3] } },
        inFlight: ['AlterPartitionReply'],
      },
    },
    {
      after: 'answered',
      expect: {
        highWatermark: 3,
        beliefs: { 1: { isr: [1, 2] } },
        inFlight: ['ProduceReply', 'Metadata'],
      },
    },
    { after: 'ack b', expect: { requests: { 'send b': 'acknowledged' } } },
    { after: 'read all', expect: { readValues: ['a', 'b', 'c'] } },
    { after: 'gives up', expect: { isr: [1, 2], logEndOffset: { 3: 1 }, fenced: [] } },
    {
      after: 'catches up',
      expect: { logEndOffset: { 3: 3 }, isr: [1, 2], maximalIsr: [1, 2, 3] },
    },
    {
      after: 'back',
      expect: {
        isr: [1, 2, 3],
        maximalIsr: null,
        partitionEpoch: 2,
        leaderEpoch: 0,
        highWatermarks: { 1: 3, 2: 3, 3: 3 },
      },
    },
  ],
  breaks: [],
});
