import { defineScenario } from '../../../lessons/scenario';
import { olderKafka } from '../scenario-config';

/** KIP-320: who follows through epoch 1 counts for the leader of epoch 3. */
export const scenario = defineScenario({
  id: 'fetch-without-epoch',
  number: 'K7.4',
  chapter: 'Bugs fixed in earlier Kafka releases',
  title: 'Fetches of a term long past are counted',
  summary:
    'A follower has missed two elections and fetches as ever. The leader counts it and commits a record, which the follower then cuts.',
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'Fetches of an old epoch move the new leader’s high watermark',
      href: 'https://github.com/apache/kafka/pull/5661',
    },
    { of: 'proposal', id: 'KIP-320' },
  ],
  covers: ['fetch without leader epoch'],
  internals: ['sessions'],
  config: olderKafka('fetchEpochCheck'),
  opensAt: 'copied',
  start: {
    label: 'start',
    text: 'All is as in Kafka 4.4 but one rule, which is that of 2.0 and older: a fetch does not say in which leader epoch it is meant, and nobody checks.',
  },
  steps: [
    { command: { type: 'pause', node: 1 } },
    { command: { type: 'advanceClock', ms: 11_000 } },
    { command: { type: 'resume', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 2_000 },
      beat: {
        label: 'epoch 1',
        text: 'Broker 1 froze, so that broker 2 leads in epoch 1. Broker 1 is back in the ISR.',
      },
    },
    {
      command: { type: 'setLink', from: 'controller', to: 3, state: 'held' },
      beat: {
        label: 'deaf',
        text: 'From now on broker 3 hears nothing from the controller. Its own heartbeats get through, so it is not fenced.',
      },
    },
    { command: { type: 'setLink', from: 2, to: 1, state: 'cut' } },
    { command: { type: 'produce', acks: '1', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'copied',
        text: 'The link from broker 2 to broker 1 is cut. “a” is on brokers 2 and 3, and the high watermark waits for broker 1.',
      },
    },
    { command: { type: 'electLeader', election: 'preferred' } },
    {
      command: { type: 'advanceClock', ms: 50 },
      beat: {
        label: 'epoch 2',
        text: 'An operator asks for the preferred leader: broker 1 leads in epoch 2, without “a”. Broker 2 cannot reach it, and broker 3 knows nothing of it: both keep “a”.',
      },
    },
    { command: { type: 'setLink', from: 'controller', to: 1, state: 'cut' } },
    { command: { type: 'setLink', from: 1, to: 'controller', state: 'cut' } },
    {
      command: { type: 'advanceClock', ms: 10_010 },
      beat: {
        label: 'epoch 3',
        text: 'Broker 1 loses the controller and is fenced, unawares. Broker 2 leads in epoch 3. Broker 3 is two epochs behind, but asks the right broker by chance.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'counted',
        text: 'Leader 2 takes the fetch, meant in epoch 1, for one of its own term. The high watermark moves to 1: “a” is committed.',
      },
      question: {
        ask: 'Leader 2 of epoch 3 has “a” and the ISR {2, 3}. Broker 3 fetches from offset 1, as in epoch 1. What is the high watermark then?',
        about: { of: 'highWatermark' },
        choices: [
          { answer: 1 },
          {
            answer: 0,
            ifOnly: 'a fetch carried its leader epoch, and one of an older epoch were refused: 2.1',
          },
        ],
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 5 },
      beat: {
        label: 'read',
        text: 'A consumer reads “a”.',
      },
    },
    { command: { type: 'setLink', from: 'controller', to: 3, state: 'open' } },
    {
      command: { type: 'advanceClock', ms: 10 },
      beat: {
        label: 'cut',
        text: 'Only now broker 3 hears of epoch 2. It turns to broker 1, which still believes that it leads and has no “a”. Broker 3 cuts the committed record.',
      },
    },
    { command: { type: 'crash', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'lost',
        text: 'Leader 2 dies, and broker 3 is elected cleanly: “a” was read and is lost. Since 2.1 (KIP-320) a fetch of an older epoch is refused with FENCED_LEADER_EPOCH and commits nothing.',
      },
    },
  ],
  checks: [
    { after: 'epoch 1', expect: { leader: 2, leaderEpoch: 1, isr: [1, 2, 3] } },
    { after: 'copied', expect: { logEndOffset: { 1: 0, 2: 1, 3: 1 }, highWatermark: 0 } },
    { after: 'epoch 2', expect: { leader: 1, leaderEpoch: 2, beliefs: { 3: { leader: 2 } } } },
    {
      after: 'epoch 3',
      expect: {
        leader: 2,
        leaderEpoch: 3,
        fenced: [1],
        highWatermark: 0,
        beliefs: { 1: { leader: 1 }, 2: { leader: 2 }, 3: { leader: 2 } },
      },
    },
    { after: 'counted', expect: { highWatermark: 1, promises: { lost: 0 } } },
    { after: 'read', expect: { readValues: ['a'] } },
    { after: 'cut', expect: { beliefs: { 3: { leader: 1 } }, isr: [2, 3], values: { 3: [] } } },
    {
      after: 'lost',
      expect: { leader: 3, recovering: false, values: { 3: [] }, promises: { lost: 1 } },
    },
  ],
  breaks: [
    { invariant: 'countsSameEpochOnly', at: 'counted' },
    { invariant: 'isrHoldsCommitted', at: 'cut' },
    { invariant: 'noCommittedLoss', at: 'lost' },
  ],
});
