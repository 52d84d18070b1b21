import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * Rules OP-5, ELR-6, HW-3: lowering the minimum does not advance the high watermark by itself. Follows the recording
 * named/inflight-min-lowered, including its lag limit of 3 s and session timeout of 30 s.
 */
export const scenario = defineScenario({
  id: 'min-isr-lowered',
  number: 'K1.5',
  chapter: 'Committing records',
  title: 'Lowering min.insync.replicas does not release a waiting write',
  summary:
    'An operator lowers the minimum to unblock an acks=all write, but the request keeps waiting until the next record is appended.',
  level: 'advanced',
  keywords: [
    'producer stuck',
    'under min ISR',
    'UnderMinIsrPartitionCount',
    'dynamic config',
    'purgatory',
    'high watermark stuck',
    'ELR',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'named/inflight-min-lowered' },
    { of: 'recording', run: 'named/min-isr-lower' },
  ],
  internals: ['eligibleLeaderReplicas'],
  config: kafkaCluster({
    lagMs: 3_000,
    kafka: { brokerSessionTimeoutMs: 30_000, brokerHeartbeatIntervalMs: 1_000 },
  }),
  opensAt: 'waits',
  start: {
    label: 'start',
    name: 'Three brokers in the ISR',
    text: 'All three brokers are in the ISR, and min.insync.replicas is 2. Here replica.lag.time.max.ms is 3 s and the session timeout is 30 s, so the leader notices a stalled follower before the controller does.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 600 } },
    { command: { type: 'pause', node: 2 } },
    { command: { type: 'pause', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 750 },
      beat: {
        label: 'paused',
        name: 'Both followers freeze',
        text: 'Brokers 2 and 3 freeze after “a” is committed. They stop fetching, and the leader has already responded to their last fetches.',
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['b'] },
      beat: {
        label: 'send b',
        name: 'Producer sends “b”',
        text: 'A producer sends “b” with acks=all. The ISR still has three members, so the leader will accept the write.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 4_000 },
      beat: {
        label: 'waits',
        name: 'ISR shrinks to the leader',
        text: 'Both followers are removed from the ISR, and “b” is stuck on the leader. The ISR is now smaller than min.insync.replicas, so the high watermark stays at 1.',
        subject: { topics: ['isr', 'minIsr', 'highWatermark'] },
      },
    },
    {
      command: { type: 'alterConfig', name: 'min.insync.replicas', value: 1 },
      beat: {
        label: 'lowered',
        name: 'Minimum is lowered to 1',
        text: 'An operator lowers min.insync.replicas to 1 to unblock “b”. With that setting, the leader alone is enough to commit a record.',
        subject: { topics: ['operator', 'minIsr'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 100 },
      beat: {
        label: 'still 1',
        name: '“b” keeps waiting',
        text: 'The new minimum takes effect, but “b” keeps waiting. The controller also cleared the ELR, which made the leader recheck its high watermark. However, that check ran just before the leader applied the new minimum.',
        subject: { topics: ['minIsr', 'producer', 'highWatermark'] },
      },
      question: {
        ask: 'The leader is about to apply the new minimum of 1, and the ISR is {1}. What will the status of the request for “b” be?',
        about: { of: 'request', sentAt: 'send b' },
        choices: [
          { answer: 'pending' },
          {
            answer: 'acknowledged',
            ifOnly: 'a configuration change makes the leader recheck waiting requests',
          },
          {
            answer: 'NOT_ENOUGH_REPLICAS_AFTER_APPEND',
            ifOnly: 'this is a Kafka release before 3.7 and the ISR has just shrunk',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 5_000 },
      beat: {
        label: '5 s later',
        name: 'Still waiting after 9 s',
        text: 'The producer of “b” has now waited for 9 s. The leader has no timer that rechecks the high watermark.',
        subject: { topics: ['producer', 'highWatermark'] },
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
        label: 'released',
        name: 'Next append releases “b”',
        text: 'Appending “c” makes the leader recheck its high watermark, which jumps from 1 to 3. The leader finally acknowledges “b”, although no other broker has a copy.',
      },
      question: {
        ask: 'The leader is about to append “c” at offset 2, with acks=1. What will the high watermark be afterwards?',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 3 },
          { answer: 1, ifOnly: 'only acks=all writes can advance the high watermark' },
          { answer: 2, ifOnly: 'each append advances the high watermark by just one record' },
        ],
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['d'] },
      beat: {
        label: 'send d',
        name: 'Producer sends “d”',
        text: 'A producer sends “d” with acks=all.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'one copy',
        name: '“d” has only one copy',
        text: 'The leader acknowledges “d” after 4 ms, with only one copy stored. Kafka’s defaults, acks=all and min.insync.replicas=1, guarantee no more than that.',
      },
      question: {
        ask: 'The producer uses the default, acks=all. min.insync.replicas is 1, and the ISR is {1}. What will the status of “d” be in 10 ms?',
        corrects: 'M12',
        about: { of: 'request', sentAt: 'send d' },
        choices: [
          { answer: 'acknowledged' },
          { answer: 'pending', ifOnly: 'acks=all also waits for brokers outside the ISR' },
          { answer: 'NOT_ENOUGH_REPLICAS', ifOnly: 'min.insync.replicas is still 2' },
        ],
      },
    },
  ],
  checks: [
    { after: 'waits', expect: { isr: [1], elr: [2, 3], highWatermark: 1, logEndOffset: { 1: 2 } } },
    {
      after: 'still 1',
      expect: {
        elr: [],
        partitionEpoch: 2,
        leaderEpoch: 0,
        highWatermark: 1,
        requests: { 'send b': 'pending' },
      },
    },
    { after: '5 s later', expect: { highWatermark: 1, requests: { 'send b': 'pending' } } },
    {
      after: 'released',
      expect: {
        highWatermark: 3,
        requests: { 'send b': 'acknowledged', 'send c': 'acknowledged' },
      },
    },
    {
      after: 'one copy',
      expect: {
        highWatermark: 4,
        requests: { 'send d': 'acknowledged' },
        logEndOffset: { 1: 4, 2: 1, 3: 1 },
      },
    },
  ],
  breaks: [],
});
