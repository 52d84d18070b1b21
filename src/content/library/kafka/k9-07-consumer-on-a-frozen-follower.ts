import { defineScenario } from '#lessons/scenario';
import { send } from '../../course/cluster';
import { clusterInZones, CONSUMER } from '../../course/zones';

/** Rules FF-22 and FF-25. */
export const scenario = defineScenario({
  id: 'consumer-on-a-frozen-follower',
  number: 'K9.7',
  chapter: 'Clients, reassignment and retention',
  title: 'A consumer is stuck on a frozen follower',
  summary:
    'The follower that a consumer reads from freezes. The partition recovers, but the consumer gets nothing until its request times out.',
  level: 'advanced',
  keywords: [
    'client.rack',
    'fetch from follower',
    'preferred read replica',
    'replica.selector.class',
    'consumer lag in one zone',
    'KIP-392',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'cluster/follower-reads' },
    { of: 'proposal', id: 'KIP-392' },
  ],
  config: clusterInZones('c'),
  opensAt: 'frozen',
  start: {
    label: 'start',
    name: 'A consumer in zone C',
    text: 'The consumer has client.rack=c, and broker 3 is the replica in that zone.',
    subject: { topics: ['consumer'] },
  },
  steps: [
    { command: send('a') },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'reading',
        name: 'Reading from broker 3',
        text: 'The leader redirects the consumer to broker 3, which serves “a”.',
        subject: { topics: ['read'] },
      },
    },
    { command: { type: 'pause', node: 3 } },
    { command: send('b') },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'frozen',
        name: 'Broker 3 freezes',
        text: 'Broker 3 freezes, as in a long GC pause, and “b” waits for it. The consumer’s connection stays open, so the consumer sees no error.',
        subject: { topics: ['read', 'produce'] },
      },
    },
    { command: { type: 'advanceClock', ms: 1 } },
    {
      command: { type: 'advanceClock', ms: 15_000 },
      beat: {
        label: 'fenced',
        name: 'Committed, but not read',
        text: 'The controller fences broker 3, and “b” is committed, but the consumer gets nothing. It is still waiting for broker 3’s response. Nobody tells a consumer that its replica has left the ISR.',
        subject: { topics: ['read', 'isr'] },
      },
      question: {
        ask: 'The controller will fence broker 3 within 10 s, which commits “b”. What will the consumer read in the next 15 s?',
        about: { of: 'readValues' },
        choices: [
          { answer: [] },
          { answer: ['b'], ifOnly: 'the consumer is told when its replica leaves the ISR' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 15_000 },
      beat: {
        label: 'timeout',
        name: 'The fetch times out',
        text: 'After 30 s, the fetch times out, and the consumer reads “b” from the leader. A lower request.timeout.ms shortens this wait. Only the consumers in broker 3’s zone are affected.',
        subject: { topics: ['read'] },
      },
    },
  ],
  checks: [
    { after: 'reading', expect: { readValues: ['a'], readReplicas: { [CONSUMER]: 3 } } },
    { after: 'frozen', expect: { callbacks: { b: 'pending' } } },
    {
      after: 'fenced',
      expect: { fenced: [3], callbacks: { b: 'acknowledged' }, readReplicas: { [CONSUMER]: 3 } },
    },
    { after: 'timeout', expect: { readValues: ['b'], readReplicas: { [CONSUMER]: null } } },
  ],
  breaks: [],
});
