import { defineScenario } from '#lessons/scenario';
import { clusterWith, send } from '../cluster';

/** Lesson 13. Broker 3 stops while broker 2 is still starting. Rules MP-8 and MP-10. */
export const scenario = defineScenario({
  id: 'restarting-a-cluster',
  number: '13',
  chapter: 'The course',
  title: 'A rolling restart, safe and too fast',
  summary:
    'Brokers restart one at a time. If the next one stops before the last has rejoined the ISR, writes are rejected.',
  level: 'intermediate',
  keywords: [
    'rolling upgrade',
    'controlled shutdown',
    'maintenance',
    'UnderReplicatedPartitions',
    'UnderMinIsrPartitionCount',
    'readiness probe',
    'Kubernetes',
    'zero downtime',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'recording', run: 'cluster/rolling-restart' },
    { of: 'recording', run: 'cluster/restart-too-early' },
  ],
  config: clusterWith(
    [1, 2, 3],
    [
      {
        name: 'orders',
        minInsyncReplicas: 2,
        replicas: [
          [1, 2, 3],
          [2, 3, 1],
          [3, 1, 2],
        ],
      },
    ],
  ),
  opensAt: 'start',
  start: {
    label: 'start',
    name: 'One broker to spare',
    text: 'Your upgrade script is ready for the next broker, but every partition is under-replicated. Each partition has three replicas and min.insync.replicas=2, so the cluster can spare exactly one broker.',
  },
  steps: [
    { command: { type: 'shutdown', broker: 1 } },
    {
      command: { type: 'advanceClock', ms: 3_000 },
      beat: {
        label: 'shutdown',
        name: 'Broker 1 shuts down',
        text: 'Broker 1 shuts down cleanly, and hands over its leadership first. It asks the controller, which removes it from every ISR at once. Nobody has to wait for a timeout, as they would after a crash.',
        subject: { topics: ['controller', 'isr'] },
      },
    },
    { command: send('a', 'alice') },
    {
      command: { type: 'advanceClock', ms: 500 },
      beat: {
        label: 'writes',
        name: 'Writes continue',
        text: '“a” is acknowledged while broker 1 is down. All three partitions are under-replicated, but two in-sync replicas are enough. A second missing broker would be one too many.',
        subject: { topics: ['produce'] },
      },
    },
    { command: { type: 'advanceClock', ms: 6_500 } },
    { command: { type: 'start', node: 1 } },
    {
      command: { type: 'advanceClock', ms: 5_000 },
      beat: {
        label: 'rejoined',
        name: 'Broker 1 is in sync again',
        text: 'Broker 1 restarts, fetches “a”, and rejoins every ISR. No partition is under-replicated any more. Now it is safe to stop the next broker.',
        subject: { topics: ['isr'] },
      },
    },
    { command: { type: 'shutdown', broker: 2 } },
    { command: { type: 'advanceClock', ms: 10_000 } },
    { command: { type: 'start', node: 2 } },
    {
      command: { type: 'advanceClock', ms: 100 },
      beat: {
        label: 'starting',
        name: 'Broker 2 is starting',
        text: 'Broker 2 has shut down, and its new process is starting. It is not in any ISR yet. A script that checks only the process would move on to broker 3 now.',
        subject: { topics: ['isr'] },
      },
    },
    { command: { type: 'shutdown', broker: 3 } },
    {
      command: { type: 'advanceClock', ms: 2_200 },
      beat: {
        label: 'too fast',
        name: 'Broker 3 stops too early',
        text: 'The controller lets broker 3 shut down, and every partition falls below min.insync.replicas. A controlled shutdown does not check that minimum. The operator has to.',
        subject: { topics: ['controller', 'isr', 'minIsr'] },
      },
      question: {
        ask: 'The script asks broker 3 to shut down, although broker 2 has not rejoined. How many partitions will be below min.insync.replicas?',
        about: { of: 'underMinIsrPartitions' },
        choices: [
          { answer: 3 },
          { answer: 0, ifOnly: 'the controller delays a shutdown until it is safe' },
          { answer: 2, ifOnly: 'only the partitions that broker 3 leads are affected' },
        ],
      },
    },
    { command: send('b', 'dave') },
    {
      command: { type: 'advanceClock', ms: 20 },
      beat: {
        label: 'rejected',
        name: 'Writes are rejected',
        text: 'The leader rejects “b” with NOT_ENOUGH_REPLICAS, and the producer keeps retrying. No partition accepts acks=all writes. A real broker can need many minutes to catch up, and writes fail until it does.',
        subject: { topics: ['produce', 'minIsr'] },
      },
    },
    {
      command: { type: 'advanceClock', ms: 3_000 },
      beat: {
        label: 'recovered',
        name: 'Broker 2 rejoins',
        text: 'Broker 2 rejoins every ISR, and a retry of “b” succeeds. Nothing was lost, because min.insync.replicas stopped the writes that would have had only one copy.',
        subject: { topics: ['produce', 'isr'] },
      },
    },
    { command: { type: 'advanceClock', ms: 4_500 } },
    { command: { type: 'start', node: 3 } },
    {
      command: { type: 'advanceClock', ms: 5_000 },
      beat: {
        label: 'done',
        name: 'The restart is complete',
        text: 'Broker 3 returns, and every partition is healthy again. But broker 1 now leads all three. The next lesson explains why, and how to restore the balance.',
        subject: { topics: ['isr'] },
      },
    },
  ],
  tryIt: {
    question: 'Broker 1 is starting. How soon can you stop broker 2?',
    explanation:
      'No fixed pause is safe, because start-up times vary. Wait until no partition is under-replicated.',
    commands: [
      { type: 'shutdown', broker: 1 },
      { type: 'advanceClock', ms: 12_000 },
      { type: 'start', node: 1, registerMs: 3_000 },
      { type: 'advanceClock', ms: 1_000 },
      { type: 'shutdown', broker: 2 },
      { type: 'advanceClock', ms: 3_000 },
      { type: 'start', node: 2 },
      { type: 'advanceClock', ms: 12_000 },
    ],
    slider: {
      label: 'You stop broker 2 after',
      varies: { of: 'number', commands: [3], field: 'ms' },
      unit: 'ms',
      from: 0,
      to: 12_000,
      step: 1_000,
      start: 2_000,
    },
    switch: {
      label: 'Broker 1 starts in',
      varies: { of: 'number', commands: [2], field: 'registerMs' },
      options: [
        { value: '3000', name: '3 s' },
        { value: '8000', name: '8 s' },
      ],
    },
    outcome: 'blockedPartitions',
    regions: [
      {
        name: 'Too soon',
        headline: 'Broker 1 is not in sync yet, so {outcome} of 3 partitions reject writes.',
        tone: 'bad',
        when: [{ measure: 'blockedPartitions', min: 1 }],
      },
      {
        name: 'Safe',
        headline: 'Broker 1 is back in every ISR, so all partitions keep accepting writes.',
        tone: 'ok',
        shows: { at: 'repair' },
      },
    ],
    subject: { topics: ['isr', 'minIsr'] },
  },
  conclusion: {
    takeaway:
      'Your script moved on too soon: a running broker may not be in sync yet. Wait until no partition is under-replicated before you stop the next one.',
    challenge: {
      task: 'Shut down and restart broker 1, and then broker 2. No partition may fall below min.insync.replicas.',
      hint: 'Shut down broker 1 cleanly and restart it, and run the clock after each move. When every partition is healthy again, do the same with broker 2.',
      success:
        'Both brokers were restarted, and every partition kept at least two in-sync replicas. Broker 1 had rejoined every ISR before broker 2 stopped.',
      waitMs: 120_000,
      goal: [
        { of: 'shutDown', broker: 1 },
        { of: 'state', expect: { counts: { underReplicatedPartitions: 0 } } },
        { of: 'shutDown', broker: 2 },
        { of: 'state', expect: { counts: { underReplicatedPartitions: 0 } } },
      ],
      avoid: ['underMinIsrPartitions', 'offlinePartitions'],
    },
    related: ['rolling-restart', 'up-is-not-in-sync', 'planned-move'],
  },
  checks: [
    {
      after: 'shutdown',
      expect: { leaderCounts: { 1: 0 }, counts: { underReplicatedPartitions: 3 } },
    },
    { after: 'writes', expect: { callbacks: { a: 'acknowledged' } } },
    {
      after: 'rejoined',
      expect: { values: { 1: ['a'] }, counts: { underReplicatedPartitions: 0 } },
    },
    {
      after: 'starting',
      expect: {
        leaderCounts: { 3: 2 },
        counts: { underReplicatedPartitions: 3, underMinIsrPartitions: 0 },
      },
    },
    {
      after: 'rejected',
      expect: {
        callbacks: { b: 'pending' },
        counts: { underMinIsrPartitions: 3 },
        partitions: { 'orders-1': { values: { 1: [] } } },
      },
    },
    {
      after: 'recovered',
      expect: { callbacks: { b: 'acknowledged' }, counts: { underMinIsrPartitions: 0 } },
    },
    { after: 'done', expect: { leaderCounts: { 1: 3 }, counts: { underReplicatedPartitions: 0 } } },
  ],
  breaks: [],
});
