import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/**
 * Rules SH-2, SH-3, HW-1, EX-3, EX-4. Holding the fetches on their way to broker 1 simulates a stalled disk. The
 * broker’s timers and its requests to the controller keep working.
 */
export const scenario = defineScenario({
  id: 'the-leader-stalls',
  number: 'K2.6',
  chapter: 'Leaving the ISR',
  title: 'A stalled leader removes healthy followers from the ISR',
  summary:
    'A leader with a stalled disk stops serving fetches, blames its followers for the lag, and ends up alone in the ISR.',
  level: 'intermediate',
  keywords: [
    'slow disk',
    'gray failure',
    'under-replicated',
    'under min ISR',
    'UnderMinIsrPartitionCount',
    'IsrShrinksPerSec',
    'NOT_ENOUGH_REPLICAS',
    'NotEnoughReplicasException',
    'KIP-501',
    'KAFKA-8733',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'A slow leader removes all of its followers from the ISR',
      href: 'https://issues.apache.org/jira/browse/KAFKA-8733',
    },
    { of: 'proposal', id: 'KIP-501' },
  ],
  internals: ['partitionEpoch', 'eligibleLeaderReplicas'],
  config: kafkaCluster({ lagMs: 10_000 }),
  opensAt: 'tail',
  start: {
    label: 'start',
    name: 'Three brokers in the ISR',
    text: 'All three brokers are in the ISR. Here replica.lag.time.max.ms is 10 s, and min.insync.replicas is 2.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 600 } },
    { command: { type: 'setLink', from: 2, to: 1, state: 'held' } },
    {
      command: { type: 'setLink', from: 3, to: 1, state: 'held' },
      beat: {
        label: 'stalls',
        name: 'Leader stops serving fetches',
        text: 'The leader’s disk stalls after “a” is committed. Fetches queue up without being served, although brokers 2 and 3 are perfectly healthy.',
      },
    },
    { command: { type: 'advanceClock', ms: 600 } },
    { command: { type: 'produce', acks: '1', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'tail',
        name: '“b” is only on the leader',
        text: 'One write still gets through: the leader appends “b” and acknowledges it with acks=1. Neither follower can fetch the record.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 9_450 },
      beat: {
        label: 'blamed',
        name: 'Both followers are removed',
        text: 'The leader asks to remove both followers from the ISR, and the controller agrees. The leader has not processed a fetch for over 10 s. The controller cannot tell that the leader itself is at fault.',
        subject: { topics: ['alterPartition', 'isr', 'lag'] },
      },
      question: {
        ask: 'Brokers 2 and 3 have sent their fetches, but the leader will not process them for more than 10 s. What will the ISR be then?',
        about: { of: 'isr' },
        choices: [
          { answer: [1] },
          {
            answer: [1, 2, 3],
            ifOnly: 'the controller can check for itself which broker is at fault',
          },
          { answer: [1, 2], ifOnly: 'the leader removes only one follower at a time' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 90 },
      beat: {
        label: 'frozen',
        name: 'High watermark stays at 1',
        text: 'The leader is now alone in the ISR, and the high watermark stays at 1. Record “b” cannot be committed while the ISR is smaller than min.insync.replicas. Brokers 2 and 3 become eligible leader replicas (ELR).',
        subject: { topics: ['isr', 'minIsr', 'highWatermark'] },
      },
      question: {
        ask: 'The leader is about to receive confirmation that it is alone in the ISR. Its log end offset is 2. What will the high watermark be?',
        corrects: 'M32',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 1 },
          {
            answer: 2,
            ifOnly: 'min.insync.replicas is 1, or this is a Kafka release before 3.7',
          },
        ],
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['c'] } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'refused',
        name: '“c” is rejected',
        text: 'The leader rejects an acks=all write with NOT_ENOUGH_REPLICAS. All three brokers are running and two are healthy, but the stalled leader prevents any record from being committed.',
      },
    },
    { command: { type: 'setLink', from: 2, to: 1, state: 'open' } },
    {
      command: { type: 'setLink', from: 3, to: 1, state: 'open' },
      beat: {
        label: 'served',
        name: 'Leader’s disk recovers',
        text: 'The disk recovers, and the leader can process the queued fetches. Both followers are fetching from offset 1, which equals the high watermark, so both qualify for the ISR.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 60 },
      beat: {
        label: 'first one',
        name: 'Broker 2 rejoins the ISR',
        text: 'Broker 2 rejoins the ISR first, because its fetch was processed first. Broker 3 has to wait, since a partition can have only one ISR change in flight.',
      },
      question: {
        ask: 'Brokers 2 and 3 both qualify for the ISR, and the leader is about to process both fetches. What will the ISR be in 60 ms?',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2] },
          { answer: [1, 2, 3], ifOnly: 'the leader adds both followers in a single request' },
          {
            answer: [1],
            ifOnly: 'followers are added by the periodic ISR check rather than when they fetch',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 540 },
      beat: {
        label: 'second one',
        name: 'Broker 3 rejoins the ISR',
        text: 'Broker 3 rejoins the ISR with its next fetch, half a second later. One request removed both followers, but adding them back took two. The partition epoch is now 3.',
      },
    },
  ],
  checks: [
    {
      after: 'tail',
      expect: { logEndOffset: { 1: 2, 2: 1, 3: 1 }, promises: { acknowledged: 2 } },
    },
    {
      after: 'blamed',
      expect: { isr: [1], elr: [2, 3], partitionEpoch: 1, beliefs: { 1: { isr: [1, 2, 3] } } },
    },
    { after: 'frozen', expect: { beliefs: { 1: { isr: [1] } }, highWatermark: 1 } },
    { after: 'refused', expect: { promises: { refused: 1 }, logEndOffset: { 1: 2 } } },
    {
      after: 'first one',
      expect: { isr: [1, 2], partitionEpoch: 2, logEndOffset: { 2: 2, 3: 2 }, highWatermark: 2 },
    },
    { after: 'second one', expect: { isr: [1, 2, 3], partitionEpoch: 3, elr: [], leaderEpoch: 0 } },
  ],
  breaks: [],
});
