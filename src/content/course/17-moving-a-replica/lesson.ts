import { defineScenario } from '#lessons/scenario';
import { clusterWithOnePartition, send } from '../cluster';

const MB = 1_000_000;

/** Lesson 17. Rules RA-2, RA-4 and TH-1 to TH-4. */
export const scenario = defineScenario({
  id: 'moving-a-replica',
  number: '17',
  chapter: 'The course',
  title: 'Moving a replica',
  summary:
    'A reassignment copies a replica to a new broker before it removes the old one. A throttle limits how fast it copies.',
  level: 'intermediate',
  keywords: [
    'partition reassignment',
    'kafka-reassign-partitions',
    'replication throttle',
    'leader.replication.throttled.rate',
    'follower.replication.throttled.rate',
    'leader.replication.throttled.replicas',
    'follower.replication.throttled.replicas',
    'remove the throttle',
    'decommission a broker',
    'add a broker',
    'KIP-73',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'proposal', id: 'KIP-73' },
    { of: 'proposal', id: 'KIP-455' },
  ],
  config: clusterWithOnePartition([1, 2, 3, 4], { replicas: [1, 2, 3] }),
  opensAt: 'start',
  start: {
    label: 'start',
    name: 'A new broker is empty',
    text: 'You add a broker to share the load, and it stays empty. Broker 4 is the new one here. Kafka never moves replicas by itself, so someone has to request a reassignment.',
    subject: { topics: ['isr'] },
  },
  steps: [
    ...['a', 'b', 'c'].map((value) => ({ command: send(value) })),
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'data',
        name: 'Three records to move',
        text: 'You want to move the replica on broker 3 to broker 4. It has three records, and here each counts as 1 MB. A real replica can hold hundreds of gigabytes.',
        subject: { topics: ['isr'] },
      },
    },
    { command: { type: 'reassign', replicas: [1, 2, 4], throttle: MB / 4 } },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'adding',
        name: 'The reassignment starts',
        text: 'An operator starts the reassignment, with a throttle of 250 kB/s. Broker 4 becomes a fourth replica, outside the ISR. Broker 3 stays, so the partition never has fewer copies.',
        subject: { topics: ['throttle', 'isr'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 4_000 },
      beat: {
        label: 'copying',
        name: 'The throttle slows the copy',
        text: 'Broker 4 copies one record about every 4 s. Without the throttle, it would copy at full speed, and compete with clients for the leader’s disk and network.',
        subject: { topics: ['throttle'] },
      },
    },
    { command: send('d') },
    {
      command: { type: 'advanceClock', ms: 100 },
      beat: {
        label: 'write',
        name: 'Writes do not wait',
        text: '“d” is acknowledged at once, without broker 4. With acks=all, the leader waits only for the ISR. The throttle holds back replicas that are catching up, not those in sync.',
        subject: { topics: ['produce', 'throttle', 'isr'] },
      },
      question: {
        ask: 'Broker 4 is still copying, and the producer sends “d” with acks=all. What is the state of “d” after 100 ms?',
        about: { of: 'callback', value: 'd' },
        choices: [
          { answer: 'acknowledged' },
          { answer: 'pending', ifOnly: 'acks=all waits for replicas outside the ISR' },
        ],
      },
    },
    { command: { type: 'advanceClock', ms: 1 } },
    {
      command: { type: 'advanceClock', ms: 30_000 },
      beat: {
        label: 'complete',
        name: 'The reassignment completes',
        text: 'Broker 4 catches up and joins the ISR, which completes the reassignment. In the same change, the controller removes broker 3, which then deletes its log.',
        subject: { topics: ['isr'] },
      },
      question: {
        ask: 'Nobody touches the cluster. What will the ISR be once broker 4 has caught up?',
        about: { of: 'isr' },
        choices: [
          { answer: [1, 2, 4] },
          { answer: [1, 2, 3, 4], ifOnly: 'an operator has to remove the old replica' },
          { answer: [1, 2, 3], ifOnly: 'a throttled replica cannot join the ISR' },
        ],
      },
    },
    {
      command: { type: 'advanceClock', ms: 1_000 },
      beat: {
        label: 'left over',
        name: 'The throttle is still set',
        text: 'The move is over, but the throttle is still set. It would slow any replica of this partition that has to catch up later.',
        subject: { topics: ['throttle'] },
      },
    },
    { command: { type: 'verifyReassignment' } },
    {
      command: { type: 'advanceClock', ms: 100 },
      beat: {
        label: 'verified',
        name: 'The throttle is removed',
        text: 'The operator verifies the reassignment, which removes the throttle. kafka-reassign-partitions.sh --verify does that only once the move is complete.',
        subject: { topics: ['throttle'] },
      },
    },
  ],
  tryIt: {
    question: 'How low can you set the throttle?',
    explanation:
      'What the in-sync followers fetch also counts against the leader’s throttle. Set the throttle far above the producer’s rate.',
    commands: [
      { type: 'send', client: 'producer' },
      { type: 'send', client: 'producer' },
      { type: 'send', client: 'producer' },
      { type: 'send', client: 'producer' },
      { type: 'send', client: 'producer' },
      { type: 'send', client: 'producer' },
      { type: 'advanceClock', ms: 500 },
      { type: 'configureProducer', client: 'producer', intervalMs: 4_000 },
      { type: 'reassign', replicas: [1, 2, 4], throttle: 500_000 },
      { type: 'advanceClock', ms: 62_000 },
    ],
    slider: {
      label: 'The throttle is',
      varies: { of: 'number', commands: [8], field: 'throttle' },
      unit: 'bytesPerSecond',
      from: 200_000,
      to: 1_400_000,
      step: 100_000,
      start: 900_000,
    },
    switch: {
      label: 'The producer writes',
      varies: { of: 'number', commands: [7], field: 'intervalMs' },
      options: [
        { value: '4000', name: '250 kB/s' },
        { value: '0', name: '0 kB/s' },
      ],
    },
    outcome: 'reassignmentTime',
    regions: [
      {
        name: 'Unfinished after 1 min',
        headline: 'At {value}, broker 4 has not caught up after a minute.',
        tone: 'warn',
        when: [{ measure: 'reassignmentTime', min: 61_500 }],
      },
      {
        name: 'Finishes',
        headline: 'At {value}, broker 4 catches up, and the move finishes after {outcome}.',
      },
    ],
    subject: { topics: ['throttle', 'isr'] },
  },
  conclusion: {
    takeaway:
      'To fill a new broker, reassign replicas to it. Kafka removes an old replica only once the new one is in sync. Throttle the copying, and remove the throttle afterwards.',
    challenge: {
      task: 'Move broker 2’s replica to broker 3 with a throttle, and leave no throttle behind.',
      hint: 'In the controller’s menu, reassign the replicas to brokers 1, 3 and 4, with a throttle such as 1 MB/s. Run the clock, and then remove the throttle from the same menu.',
      success:
        'The replicas are on brokers 1, 3 and 4, and the throttle is gone. The reassignment completed by itself, but removing the throttle took a second command.',
      waitMs: 120_000,
      goal: [
        { of: 'state', expect: { replicas: [1, 3, 4], throttled: true } },
        { of: 'state', expect: { replicas: [1, 3, 4], throttled: false } },
      ],
    },
    related: ['throttle-too-low', 'raising-the-replication-factor', 'planned-move'],
  },
  checks: [
    { after: 'data', expect: { highWatermark: 3, replicas: [1, 2, 3], throttled: false } },
    { after: 'adding', expect: { replicas: [1, 2, 3, 4], isr: [1, 2, 3], throttled: true } },
    { after: 'copying', expect: { logEndOffset: { 4: 2 } } },
    { after: 'write', expect: { isr: [1, 2, 3], highWatermark: 4 } },
    { after: 'complete', expect: { replicas: [1, 2, 4], logEndOffset: { 3: 0, 4: 4 } } },
    { after: 'left over', expect: { throttled: true } },
    { after: 'verified', expect: { throttled: false } },
  ],
  breaks: [],
});
