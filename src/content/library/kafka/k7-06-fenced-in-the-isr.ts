import { defineScenario } from '#lessons/scenario';
import { olderKafka } from '#models/kafka/scenario-config';

/**
 * The bug fixed by KIP-841. A slow startup (unfenceMs) lengthens the period in which broker 3 is
 * registered but still fenced.
 */
export const scenario = defineScenario({
  id: 'fenced-in-the-isr',
  number: 'K7.6',
  chapter: 'Bugs fixed in earlier Kafka releases',
  title: 'A fenced broker joins the ISR but cannot be elected',
  summary:
    'Before Kafka 3.3, a restarting broker could join the ISR while still fenced. When the leader crashes, the partition goes offline.',
  level: 'advanced',
  keywords: [
    'offline partition',
    'no leader',
    'slow startup',
    'ISR expansion',
    'KRaft',
    'OfflinePartitionsCount',
    'KIP-841',
  ],
  modelId: 'kafka',
  sources: [
    {
      of: 'case',
      title: 'Brokers that are fenced or shutting down must not join the ISR',
      href: 'https://github.com/apache/kafka/pull/12181',
    },
    { of: 'proposal', id: 'KIP-841' },
  ],
  config: olderKafka('eligibilityCheck'),
  opensAt: 'registered',
  start: {
    label: 'start',
    name: 'ISR expansion before 3.3',
    text: 'Before Kafka 3.3, a fenced broker could join the ISR once it had caught up. So could a broker that was shutting down. This scenario simulates Kafka 4.4 without the fix.',
  },
  steps: [
    { command: { type: 'produce', acks: 'all', values: ['a'] } },
    { command: { type: 'advanceClock', ms: 9 } },
    { command: { type: 'crash', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 11_000 },
      beat: {
        label: 'crash',
        name: 'Broker 3 crashes',
        text: 'Broker 3 crashes and is fenced, and the ISR shrinks to {1, 2}.',
      },
    },
    { command: { type: 'start', node: 3, unfenceMs: 20_000 } },
    {
      command: { type: 'advanceClock', ms: 3_010 },
      beat: {
        label: 'registered',
        name: 'Broker 3 starts slowly',
        text: 'Broker 3 restarts and registers, but it stays fenced until it reports that it is ready. Its startup takes 20 s here.',
      },
    },
    {
      command: { type: 'advanceClock', ms: 70 },
      beat: {
        label: 'admitted',
        name: 'Fenced broker joins the ISR',
        text: 'Broker 3 joins the ISR while it is still fenced. Its fetch shows that it is caught up, so the leader proposes the ISR {1, 2, 3}. The controller accepts without checking for fenced brokers.',
      },
      question: {
        ask: 'Broker 3 has every record but is still fenced. What will the ISR be after it fetches from the leader?',
        corrects: 'M25',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2, 3] },
          {
            answer: [1, 2],
            ifOnly:
              'the leader and controller keep fenced brokers out of the ISR, as they have since Kafka 3.3',
          },
        ],
      },
    },
    { command: { type: 'crash', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 8_000 },
      beat: {
        label: 'two of three',
        name: 'Broker 2 crashes',
        text: 'Broker 2 crashes, and the ISR shrinks to {1, 3}. That still satisfies min.insync.replicas, but broker 3 could not take over if the leader failed.',
      },
    },
    { command: { type: 'crash', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 10_000 },
      beat: {
        label: 'nobody',
        name: 'The partition goes offline',
        text: 'Broker 1 also crashes, and the partition goes offline. Broker 3 is running, is in the ISR and has every record, but a fenced broker cannot be elected.',
      },
      question: {
        ask: 'Broker 3 is in the ISR and has every record, but it is still fenced. Who will be the leader after broker 1’s session expires?',
        about: { of: 'leader' },
        choices: [
          { answer: 'none' },
          { answer: 3, ifOnly: 'being in the ISR is enough to be elected' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 3_000 },
      beat: {
        label: 'unfenced',
        name: 'Broker 3 is elected',
        text: 'Broker 3 finishes starting up, is unfenced and becomes the leader. Since Kafka 3.3 (KIP-841), a broker cannot join the ISR while it is fenced or shutting down, so every ISR member can be elected.',
      },
    },
  ],
  checks: [
    { after: 'crash', expect: { isr: [1, 2], fenced: [3] } },
    { after: 'registered', expect: { isr: [1, 2], fenced: [3] } },
    { after: 'admitted', expect: { isr: [1, 2, 3], fenced: [3] } },
    { after: 'two of three', expect: { isr: [1, 3], fenced: [2, 3] } },
    { after: 'nobody', expect: { leader: null, isr: [3], values: { 3: ['a'] } } },
    { after: 'unfenced', expect: { leader: 3, leaderEpoch: 2, fenced: [1, 2] } },
  ],
  breaks: [{ invariant: 'registrationShape', at: 'admitted' }],
});
