import { defineScenario } from '#lessons/scenario';

/** Based on the recorded runs isr-one-copy-looks-healthy and acks-leader-and-none-ignore-min-insync. */
export const scenario = defineScenario({
  id: 'min-insync',
  number: '6.5',
  chapter: 'MiniKafka: ISR and fencing',
  title: 'min.insync.replicas applies only to acks=all',
  summary:
    'With one in-sync replica left, MiniKafka rejects acks=all but still accepts writes with acks=1 and acks=0.',
  level: 'beginner',
  keywords: [
    'under min ISR',
    'under-replicated',
    'single copy',
    'durability',
    'NOT_ENOUGH_REPLICAS',
    'NotEnoughReplicasException',
  ],
  modelId: 'minikafka',
  config: {
    brokers: [1, 2, 3],
    minInsyncReplicas: 2,
    replicaLagMaxOffsets: 0,
    replicaLagTimeMaxMs: 10_000,
    replicaFetchMaxBytes: 1_048_576,
    startMs: 0,
  },
  opensAt: 'refused',
  start: {
    label: 'start',
    name: 'min.insync.replicas is 2',
    text: 'You set min.insync.replicas=2, yet your ISR has shrunk to one broker. The partition starts with three in-sync replicas. You might expect the minimum to protect every write. Watch which requests it actually affects.',
  },
  steps: [
    { command: { type: 'produce', acks: '1', values: ['a'] } },
    {
      command: { type: 'refreshIsr' },
      beat: {
        label: 'one copy',
        name: 'The ISR shrinks to broker 1',
        text: 'Both followers fall behind, and the ISR shrinks to broker 1. The ISR is now smaller than min.insync.replicas, but nothing notifies the producers. Kafka would wait for replica.lag.time.max.ms first, and would not commit “a” with one copy.',
      },
    },
    {
      command: { type: 'produce', acks: '1', values: ['b'] },
      beat: {
        label: 'acks=1',
        name: 'acks=1 is accepted',
        text: 'The leader accepts and acknowledges an acks=1 write as usual. In MiniKafka, “b” is immediately readable with only one copy. Kafka 4 does not advance the high watermark while the ISR is below min.insync.replicas.',
      },
      question: {
        ask: 'The ISR is {1}, and min.insync.replicas is 2. What happens when the producer sends “b” with acks=1?',
        about: { of: 'outcome' },
        choices: [
          { answer: 'acknowledged' },
          { answer: 'NOT_ENOUGH_REPLICAS', ifOnly: 'min.insync.replicas also applies to acks=1' },
          { answer: 'waiting', ifOnly: 'acks=1 waits until the ISR has two members' },
        ],
      },
    },
    {
      command: { type: 'produce', acks: '0', values: ['c'] },
      beat: {
        label: 'acks=0',
        name: 'acks=0 is accepted',
        text: 'The leader also appends an acks=0 write, which gets no response. If you monitored only the request rate, the partition would look healthy.',
        subject: { topics: ['produce'], brokers: [1] },
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['d'] },
      beat: {
        label: 'refused',
        name: 'acks=all is rejected',
        text: 'The leader rejects an acks=all write with NOT_ENOUGH_REPLICAS. Only acks=all is checked against min.insync.replicas. Every new acks=all write will fail until the ISR grows.',
      },
      question: {
        ask: 'Now the producer sends “d” with acks=all. What is broker 1’s log end offset afterwards?',
        about: { of: 'logEndOffset', broker: 1 },
        choices: [
          { answer: 3 },
          { answer: 4, ifOnly: 'the leader has rejected the request after appending the record' },
        ],
      },
    },
    {
      command: { type: 'produce', acks: '1', values: ['e'] },
      beat: {
        label: 'goes on',
        name: 'acks=1 still works',
        text: 'The leader accepts the next acks=1 write. The log keeps growing, while producers that ask for durability get errors.',
      },
    },
    {
      command: { type: 'read', offset: 0, max: 10 },
      beat: {
        label: 'read',
        name: 'Four records, one copy',
        text: 'A consumer reads four records that exist only on broker 1. Kafka 4 would not show them until the ISR has two members again.',
      },
      question: {
        ask: 'A consumer reads from offset 0. Which records does it get?',
        about: { of: 'readValues' },
        choices: [
          {
            answer: [],
            ifOnly: 'the high watermark cannot advance while the ISR is below min.insync.replicas',
          },
          { answer: ['a', 'b', 'c', 'e'] },
          {
            answer: ['a', 'b', 'c', 'd', 'e'],
            ifOnly: 'the leader has appended “d” before rejecting it',
          },
        ],
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'recover',
        name: 'Both followers rejoin',
        text: 'Both followers fetch all four records and rejoin the ISR.',
      },
    },
    {
      command: { type: 'produce', acks: 'all', values: ['d'] },
      beat: {
        label: 'again',
        name: 'The retry is accepted',
        text: 'The producer retries the acks=all write, and the leader accepts it. The request waits for all three ISR members. min.insync.replicas is only a lower bound on the size of the ISR.',
      },
    },
    {
      command: { type: 'fetchFollowers' },
      beat: {
        label: 'answer',
        name: '“d” is acknowledged',
        text: 'Both followers fetch “d”, and the leader acknowledges it at offset 4.',
      },
    },
  ],
  tryIt: {
    question: 'The ISR has two members. Which minimum stops a write?',
    explanation:
      'Only acks=all is checked against the minimum. With acks=1, the leader acknowledges its own copy, whatever the minimum is.',
    commands: [
      { type: 'removeFromIsr', broker: 3 },
      { type: 'produce', acks: '1', values: ['a'] },
    ],
    slider: {
      label: 'min.insync.replicas is',
      varies: { of: 'setting', name: 'minInsyncReplicas' },
      unit: 'count',
      from: 1,
      to: 3,
      step: 1,
    },
    switch: {
      label: 'acks',
      varies: { of: 'setting', name: 'acks' },
      start: 'all',
      options: [{ value: '1' }, { value: 'all' }],
    },
    outcome: 'failed',
    regions: [
      {
        name: 'Acknowledged with one copy',
        headline: 'The leader acknowledges “a” before any follower has it.',
        tone: 'warn',
        when: [{ measure: 'acknowledged', min: 1 }],
      },
      {
        name: 'Rejected',
        headline: 'The leader rejects “a”, because the ISR has fewer than {value} members.',
        tone: 'bad',
        when: [{ measure: 'failed', min: 1 }],
      },
      {
        name: 'Waits for a second copy',
        headline: 'The leader appends “a”, and waits for the whole ISR.',
      },
    ],
    shows: { at: 'end' },
  },
  conclusion: {
    takeaway:
      'MiniKafka checks min.insync.replicas only for acks=all. To get two copies of every acknowledged record, you need both settings.',
    related: ['promotion-loses-tail', 'acks-and-min-isr'],
  },
  checks: [
    { after: 'one copy', expect: { isr: [1], highWatermark: 1 } },
    { after: 'acks=1', expect: { outcome: 'acknowledged', highWatermark: 2 } },
    { after: 'acks=0', expect: { outcome: 'done', highWatermark: 3, promises: { unanswered: 1 } } },
    { after: 'refused', expect: { outcome: 'NOT_ENOUGH_REPLICAS', logEndOffset: { 1: 3 } } },
    { after: 'goes on', expect: { outcome: 'acknowledged', logEndOffset: { 1: 4, 2: 0, 3: 0 } } },
    { after: 'read', expect: { readValues: ['a', 'b', 'c', 'e'] } },
    { after: 'recover', expect: { isr: [1, 2, 3], logEndOffset: { 2: 4, 3: 4 } } },
    { after: 'again', expect: { outcome: 'waiting' } },
    {
      after: 'answer',
      expect: { highWatermark: 5, promises: { acknowledged: 4, refused: 1, unanswered: 1 } },
    },
  ],
  breaks: [],
});
