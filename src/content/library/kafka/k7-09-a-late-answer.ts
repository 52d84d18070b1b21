import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/**
 * The bugs fixed by KAFKA-18991 and KAFKA-18723. A held link makes a fetch response from epoch 2
 * arrive in epoch 3.
 */
export const scenario = defineScenario({
  id: 'a-late-answer',
  number: 'K7.9',
  chapter: 'Bugs fixed in earlier Kafka releases',
  title: 'A stale fetch response truncates a committed record',
  summary:
    'A fetch response from a former leader arrives one epoch late. Before Kafka 3.9.1 and 4.0.1, the follower would still truncate its log.',
  level: 'advanced',
  keywords: [
    'data loss',
    'log truncation',
    'delayed response',
    'diverging epoch',
    'race condition',
    'KAFKA-18991',
    'KAFKA-18723',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'proposal', id: 'KAFKA-18991' },
    { of: 'proposal', id: 'KAFKA-18723' },
  ],
  config: olderKafka('staleFetchGuard'),
  opensAt: 'on its way',
  start: {
    label: 'start',
    name: 'Before 3.9.1 and 4.0.1',
    text: 'Before Kafka 3.9.1 and 4.0.1, a follower could apply a fetch response from an older epoch. This scenario simulates Kafka 4.4 without the fix.',
  },
  steps: [
    { command: { type: 'pause', node: 1 } },
    { command: { type: 'advanceClock', ms: 11_000 } },
    { command: { type: 'resume', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 2_000 },
      beat: {
        label: 'epoch 1',
        name: 'Broker 2 is elected',
        text: 'Broker 2 becomes the leader in epoch 1 while broker 1 is frozen. Broker 1 then resumes and rejoins the ISR. It is still the preferred leader.',
        subject: { topics: ['leaderEpoch', 'isr'] },
      },
    },
    { command: { type: 'setLink', from: 2, to: 1, state: 'held' } },
    { command: { type: 'setLink', from: 1, to: 3, state: 'held' } },
    { command: { type: 'produce', acks: '1', values: ['a'] } },
    { command: { type: 'electLeader', election: 'preferred' } },
    {
      command: { type: 'advanceClock', ms: 30 },
      beat: {
        label: 'epoch 2',
        name: 'Broker 1 is elected',
        text: 'A preferred leader election makes broker 1 the leader in epoch 2. At the same time, broker 2 appends “a” and broker 3 replicates it. A network delay keeps the record from reaching broker 1.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 17 },
      beat: {
        label: 'on its way',
        name: 'A fetch response is delayed',
        text: 'Broker 1 tells broker 3 to truncate to offset 0, but the response is delayed. The response is correct for epoch 2, because the leader does not have “a”.',
        subject: { topics: ['fetchResponse', 'truncation'], brokers: [1, 3] },
      },
    },
    {
      command: { type: 'crash', node: 1 },
      beat: {
        label: 'crash',
        name: 'The leader crashes',
        text: 'Broker 1 crashes while its response is still in flight.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'epoch 3',
        name: '“a” is committed',
        text: 'Broker 2 becomes the leader again in epoch 3 and commits “a”. Both ISR members have the record, so the high watermark advances to 1.',
      },
    },
    { command: { type: 'setLink', from: 1, to: 3, state: 'open' } },
    {
      command: { type: 'advanceClock', ms: 1 },
      beat: {
        label: 'cut',
        name: 'Broker 3 truncates “a”',
        text: 'The stale response arrives, and broker 3 truncates the committed record “a”. Broker 3 treats the response as if it came from broker 2, its current leader.',
      },
      question: {
        ask: 'Record “a” is committed in epoch 3. Now a response from epoch 2 tells broker 3 to truncate to offset 0. What will broker 3’s log end offset be?',
        about: { of: 'logEndOffset', broker: 3 },
        choices: [
          { answer: 0 },
          {
            answer: 1,
            ifOnly:
              'followers discard responses from an older epoch, as they have since Kafka 3.9.1 and 4.0.1',
          },
        ],
      },
    },
    {
      command: { type: 'crash', node: 2 },
      beat: {
        label: 'crash 2',
        name: 'Broker 2 crashes',
        text: 'Broker 2 crashes just before broker 3 can fetch “a” again.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'lost',
        name: '“a” is lost',
        text: 'Broker 3 wins a clean election in epoch 4, and “a” is lost. Since Kafka 3.9.1 and 4.0.1, followers discard responses from an older epoch (KAFKA-18991) and batches from a newer epoch than their fetch (KAFKA-18723).',
      },
    },
  ],
  checks: [
    { after: 'epoch 1', expect: { leader: 2, leaderEpoch: 1, isr: [1, 2, 3] } },
    { after: 'epoch 2', expect: { leader: 1, leaderEpoch: 2, logEndOffset: { 1: 0, 2: 1, 3: 1 } } },
    { after: 'on its way', expect: { beliefs: { 3: { leader: 1 } }, inFlight: ['FetchReply'] } },
    { after: 'epoch 3', expect: { leader: 2, leaderEpoch: 3, isr: [2, 3], highWatermark: 1 } },
    { after: 'cut', expect: { logEndOffset: { 2: 1, 3: 0 }, isr: [2, 3] } },
    { after: 'lost', expect: { leader: 3, leaderEpoch: 4, logEndOffset: { 3: 0 } } },
  ],
  breaks: [
    { invariant: 'isrHoldsCommitted', at: 'cut' },
    { invariant: 'noCommittedLoss', at: 'lost' },
  ],
});
