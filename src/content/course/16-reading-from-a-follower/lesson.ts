import { defineScenario } from '#lessons/scenario';
import { send } from '../cluster';
import { CONSUMER, consumerInZone, clusterInZones } from '../zones';

/** Lesson 16. Rules FF-20 to FF-23, and FF-25 in the challenge. */
export const scenario = defineScenario({
  id: 'reading-from-a-follower',
  number: '16',
  chapter: 'The course',
  title: 'Reading from a follower',
  summary:
    'With client.rack, a consumer reads from a follower in its own zone. It sees records a little later, and falls back to the leader.',
  level: 'intermediate',
  keywords: [
    'fetch from follower',
    'follower fetching',
    'read from a follower',
    'closest replica',
    'preferred read replica',
    'client.rack',
    'replica.selector.class',
    'RackAwareReplicaSelector',
    'replica.fetch.wait.max.ms',
    'cross-AZ traffic cost',
    'KIP-392',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'cluster/follower-reads' },
    { of: 'proposal', id: 'KIP-392' },
  ],
  config: clusterInZones(),
  opensAt: 'start',
  start: {
    label: 'start',
    name: 'Three zones',
    text: 'Your cloud bill shows a large charge for consumers reading across zones. Here the leader is in zone A, and the consumer runs in zone C. Each zone has one replica.',
    subject: { topics: ['consumer'] },
  },
  steps: [
    { command: send('a') },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'leader',
        name: 'The leader serves reads',
        text: 'By default, the consumer reads “a” from the leader. That read crosses zones, although broker 3 has a copy in the consumer’s own zone.',
        subject: { topics: ['read'] },
      },
    },
    { command: consumerInZone('c') },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'redirected',
        name: 'Redirected to broker 3',
        text: 'The consumer sets client.rack=c, and the leader redirects it to broker 3. The leader picks an in-sync replica in that zone. For this, the brokers need broker.rack, and RackAwareReplicaSelector as their replica.selector.class.',
        subject: { topics: ['read'] },
      },
    },
    { command: send('b') },
    {
      command: { type: 'advanceClock', ms: 100 },
      beat: {
        label: 'not yet',
        name: 'Committed, but not visible',
        text: '“b” is committed, but broker 3 does not serve it yet. A follower serves only records below its own high watermark, which trails the leader’s by one fetch response.',
        subject: { topics: ['highWatermark', 'read'] },
      },
      question: {
        ask: 'The producer sends “b”. Within 100 ms, every broker will store it and the leader will commit it. What will the consumer read in that time?',
        about: { of: 'readValues' },
        choices: [
          { answer: [] },
          {
            answer: ['b'],
            ifOnly: 'the consumer reads from the leader, which learns of a commit first',
          },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 900 },
      beat: {
        label: 'visible',
        name: 'Half a second later',
        text: 'Broker 3 learns the new high watermark, and the consumer reads “b”. On a quiet partition, the next fetch response takes up to 500 ms. Steady traffic shortens the delay.',
        subject: { topics: ['highWatermark', 'read'] },
      },
    },
    { command: { type: 'shutdown', broker: 3 } },
    { command: { type: 'advanceClock', ms: 40 } },
    { command: send('c') },
    {
      command: { type: 'advanceClock', ms: 10_000 },
      beat: {
        label: 'fallback',
        name: 'Back to the leader',
        text: 'Broker 3 shuts down, and the consumer falls back to the leader. Zone C has no in-sync replica now, so the leader serves “c” itself. The application sees no error.',
        subject: { topics: ['read'] },
      },
      question: {
        ask: 'Broker 3, the only replica in the consumer’s zone, has shut down, and the producer sends “c”. What will the consumer read in the next 10 s?',
        about: { of: 'readValues' },
        choices: [
          { answer: ['c'] },
          { answer: [], ifOnly: 'client.rack forbids reading from another zone' },
          {
            answer: ['a', 'b', 'c'],
            ifOnly: 'a consumer loses its position when it changes brokers',
          },
        ],
      },
    },
    { command: { type: 'start', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 6_000 },
      beat: {
        label: 'returns',
        name: 'Back to broker 3',
        text: 'Broker 3 rejoins the ISR, and the leader redirects the consumer to it again. The consumer keeps that choice for metadata.max.age.ms, or five minutes. Meanwhile, it does not check the ISR.',
        subject: { topics: ['read', 'isr'] },
      },
    },
  ],
  tryIt: {
    question: 'How much later does a follower’s consumer see a record?',
    explanation:
      'A follower learns the high watermark from its next fetch response. Without new records, the leader delays that response.',
    commands: [
      { type: 'advanceClock', ms: 1_150 },
      { type: 'send', client: 'producer', value: 'a' },
      { type: 'advanceClock', ms: 1_050 },
      { type: 'advanceClock', ms: 1_450 },
    ],
    slider: {
      label: 'replica.fetch.wait.max.ms is',
      varies: { of: 'setting', name: 'kafka.replicaFetchWaitMaxMs' },
      unit: 'ms',
      from: 100,
      to: 2_000,
      step: 100,
      start: 500,
    },
    switch: {
      label: 'The consumer reads from',
      varies: { of: 'setting', name: 'consumer.client.rack' },
      options: [
        { value: 'c', name: 'broker 3' },
        { value: 'a', name: 'the leader' },
      ],
    },
    outcome: 'consumerWait',
    regions: [
      {
        name: 'Still waiting after 1 s',
        headline:
          'After 1 s, broker 3 has not heard of the commit, so the consumer waits {outcome}.',
        tone: 'warn',
        when: [{ measure: 'consumerWait', min: 1_050 }],
        shows: { at: 'time', ms: 2_200 },
      },
      {
        name: 'Read within 1 s',
        headline:
          'The consumer gets “a” after {outcome}, once broker 3 knows that it is committed.',
        when: [{ measure: 'followerReads', min: 1 }],
      },
      {
        name: 'Waits only for the commit',
        headline: 'The consumer gets “a” after {outcome}, as soon as the leader has committed it.',
      },
    ],
    subject: { topics: ['read', 'highWatermark'] },
  },
  conclusion: {
    takeaway:
      'To lower that bill, give brokers broker.rack and the RackAwareReplicaSelector, and consumers client.rack. Consumers then read from a follower in their own zone, and see records a little later.',
    challenge: {
      task: 'Take only broker 3 out of the ISR without the consumer noticing. Then make the consumer leave broker 3.',
      hint: 'Isolate broker 3 from the cluster, which leaves its clients connected. Run the clock, and then crash it, so that the consumer’s fetch fails.',
      success:
        'The consumer stayed with broker 3 outside the ISR, and has now left it. A smaller ISR does not send it back to the leader, but a failed fetch does.',
      // Differs from the limit of release 0.3, by which released-goals.ts recognizes attempts at its challenge.
      waitMs: 150_000,
      goal: [
        { of: 'state', expect: { isr: [1, 2], readReplicas: { [CONSUMER]: 3 } } },
        { of: 'state', expect: { readReplicas: { [CONSUMER]: null } } },
      ],
    },
    related: ['consumer-on-a-frozen-follower', 'rack-aware-placement'],
  },
  checks: [
    { after: 'leader', expect: { readValues: ['a'], readReplicas: { [CONSUMER]: null } } },
    { after: 'redirected', expect: { readValues: [], readReplicas: { [CONSUMER]: 3 } } },
    {
      after: 'not yet',
      expect: {
        callbacks: { b: 'acknowledged' },
        values: { 3: ['a', 'b'] },
        highWatermarks: { 1: 2, 3: 1 },
      },
    },
    { after: 'visible', expect: { readValues: ['b'], highWatermarks: { 3: 2 } } },
    {
      after: 'fallback',
      expect: { isr: [1, 2], values: { 3: ['a', 'b'] }, readReplicas: { [CONSUMER]: null } },
    },
    { after: 'returns', expect: { isr: [1, 2, 3], readReplicas: { [CONSUMER]: 3 } } },
  ],
  breaks: [],
});
