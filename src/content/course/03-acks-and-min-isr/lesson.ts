import { defineScenario } from '#lessons/scenario';
import { kafkaCluster } from '#models/kafka/scenario-config';

/** Lesson 3. Followers shut down cleanly, which shrinks the ISR without the timers of lessons 4 and 5. */
export const scenario = defineScenario({
  id: 'acks-and-min-isr',
  number: '3',
  chapter: 'The course',
  title: 'acks and min.insync.replicas',
  summary:
    'acks says how long the producer waits. min.insync.replicas says how small the ISR may get before writes fail.',
  level: 'beginner',
  keywords: ['acks=all', 'acks=1', 'durability', 'NotEnoughReplicasException', 'consumer stuck'],
  modelId: 'kafka',
  sources: [{ of: 'proposal', id: 'KAFKA-1555' }],
  config: kafkaCluster(),
  opensAt: 'start',
  start: {
    label: 'start',
    name: 'Two settings',
    text: 'Kafka acknowledges one of your orders at once, and keeps the next one waiting. The producer’s acks says when the leader responds. The topic’s min.insync.replicas, here 2, is the smallest ISR that can commit records.',
    subject: { topics: ['producer', 'minIsr'] },
  },
  steps: [
    { command: { type: 'pause', node: 3 } },
    { command: { type: 'produce', acks: '1', values: ['a'] } },
    {
      command: { type: 'advanceClock', ms: 6 },
      beat: {
        label: 'acks=1',
        name: 'acks=1 does not wait',
        text: 'With acks=1, the leader acknowledges “a” as soon as it has appended it. Broker 3 is paused, so “a” is not committed yet. With acks=0, the producer would not wait for a response at all.',
        subject: { topics: ['produce', 'uncommitted'], brokers: [1, 3] },
      },
    },
    { command: { type: 'produce', acks: 'all', values: ['b'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'acks=all',
        name: 'acks=all waits for the ISR',
        text: 'With acks=all, the leader waits until “b” is committed. Two replicas already have “b”, but that is not enough. acks=all waits for the whole ISR, not just for min.insync.replicas brokers.',
        subject: { topics: ['producer', 'highWatermark', 'isr'] },
      },
    },
    { command: { type: 'resume', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'acked',
        name: 'The whole ISR has it',
        text: 'Broker 3 resumes and catches up, and the leader acknowledges “b”. All three replicas have the record by the time the producer gets its response.',
        subject: { topics: ['produce'] },
      },
    },
    { command: { type: 'shutdown', broker: 3 } },
    { command: { type: 'advanceClock', ms: 60 } },
    { command: { type: 'produce', acks: 'all', values: ['c'] } },
    {
      command: { type: 'advanceClock', ms: 9 },
      beat: {
        label: 'two left',
        name: 'Two replicas are enough',
        text: 'Broker 3 shuts down and leaves the ISR, and acks=all still works. The ISR is now brokers 1 and 2. That satisfies min.insync.replicas, so “c” is committed with two copies.',
        subject: { topics: ['isr', 'minIsr', 'producer'] },
      },
    },
    { command: { type: 'shutdown', broker: 2 } },
    { command: { type: 'advanceClock', ms: 60 } },
    { command: { type: 'produce', acks: 'all', values: ['d'] } },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'rejected',
        name: 'acks=all is rejected',
        text: 'The leader rejects “d” with NOT_ENOUGH_REPLICAS and does not append it. Broker 2 has shut down too, so the ISR is too small. Without min.insync.replicas=2, “all” could mean a single broker. The default is 1, so set it yourself.',
        subject: { topics: ['produce', 'minIsr', 'isr'], brokers: [1] },
      },
      question: {
        ask: 'Broker 2 has shut down too, so the ISR is only the leader. What response does “d” get with acks=all?',
        corrects: 'M07',
        about: { of: 'produceResponse' },
        choices: [
          { answer: 'NOT_ENOUGH_REPLICAS' },
          { answer: 'acknowledged', ifOnly: 'min.insync.replicas is 1' },
          { answer: 'none', ifOnly: 'the leader keeps the request until a follower comes back' },
        ],
      },
    },
    { command: { type: 'produce', acks: '1', values: ['e'] } },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'accepted',
        name: 'acks=1 is still accepted',
        text: 'With acks=1, the leader still accepts and acknowledges “e”. min.insync.replicas rejects only acks=all writes. This record exists on one broker, and would be lost with that broker’s disk.',
        subject: { topics: ['produce', 'minIsr'], brokers: [1] },
      },
      question: {
        ask: 'The ISR is still too small. What response does “e” get with acks=1?',
        corrects: 'M04',
        about: { of: 'produceResponse' },
        choices: [
          { answer: 'acknowledged' },
          { answer: 'NOT_ENOUGH_REPLICAS', ifOnly: 'the producer used acks=all' },
        ],
      },
    },
    { command: { type: 'read', offset: 0, max: 0 } },
    {
      command: { type: 'advanceClock', ms: 4 },
      beat: {
        label: 'read',
        name: 'Acknowledged, not readable',
        text: 'The consumer does not get “e”, although it was acknowledged. Since Kafka 3.7, the high watermark does not advance while the ISR is smaller than min.insync.replicas, so nothing new is committed.',
        subject: { topics: ['read', 'highWatermark', 'minIsr'], brokers: [1] },
      },
    },
  ],
  tryIt: {
    question: 'How many brokers can be down before acks=all fails?',
    explanation:
      'A higher minimum guarantees more copies of each acknowledged record, but tolerates fewer stopped brokers.',
    commands: [
      { type: 'shutdown', broker: 3 },
      { type: 'advanceClock', ms: 1_000 },
      { type: 'shutdown', broker: 2 },
      { type: 'advanceClock', ms: 3_000 },
      { type: 'produce', acks: 'all', values: ['a'] },
      { type: 'advanceClock', ms: 600 },
    ],
    slider: {
      label: 'Brokers that are down:',
      varies: { of: 'count', commands: [0, 2] },
      unit: 'count',
      from: 0,
      to: 2,
      step: 1,
    },
    switch: {
      label: 'min.insync.replicas',
      varies: { of: 'setting', name: 'minInsyncReplicas' },
      start: '2',
      options: [{ value: '1' }, { value: '2' }, { value: '3' }],
    },
    outcome: 'copies',
    outcomeLabel: 'Copies of “a”',
    regions: [
      {
        name: 'Rejected',
        headline: 'With {value} of 3 brokers down, the ISR is too small, and “a” is rejected.',
        tone: 'bad',
        when: [{ measure: 'failed', min: 1 }],
      },
      {
        name: 'Only one copy',
        headline: 'The write is acknowledged, but only the leader has it.',
        tone: 'warn',
        when: [{ measure: 'copies', max: 1 }],
      },
      {
        name: 'Acknowledged',
        headline: 'The write is acknowledged once {outcome} brokers have it.',
        tone: 'ok',
      },
    ],
    shows: { at: 'end' },
    subject: { topics: ['produce', 'minIsr', 'isr'] },
  },
  conclusion: {
    takeaway:
      'To get every order onto at least two of three replicas, use acks=all and min.insync.replicas=2. The leader waits for the whole ISR, and rejects writes if that is too small.',
    challenge: {
      task: 'Get an acks=all record acknowledged again, with at least two copies.',
      hint: 'The ISR needs a second member. Restart broker 2 with its power button. Run the clock, and then send a record with acks=all.',
      success:
        'acks=all waits for the whole ISR. That has at least two members again, so the record has at least two copies.',
      waitMs: 120_000,
      goal: [
        { of: 'isrSize', members: 2 },
        { of: 'event', event: { type: 'ProduceAcknowledged', acks: 'all' } },
      ],
    },
    related: ['acked-and-invisible', 'the-default-pair', 'as-many-as-there-are'],
  },
  checks: [
    { after: 'acks=1', expect: { highWatermark: 0, promises: { acknowledged: 1 } } },
    {
      after: 'acks=all',
      expect: { logEndOffset: { '1': 2, '2': 2, '3': 0 }, promises: { pending: 1 } },
    },
    { after: 'acked', expect: { highWatermark: 2, promises: { acknowledged: 2 } } },
    { after: 'two left', expect: { isr: [1, 2], highWatermark: 3, promises: { acknowledged: 3 } } },
    { after: 'rejected', expect: { isr: [1], logEndOffset: { '1': 3 } } },
    { after: 'accepted', expect: { logEndOffset: { '1': 4 }, promises: { acknowledged: 4 } } },
    { after: 'read', expect: { readValues: ['a', 'b', 'c'] } },
  ],
  breaks: [],
});
