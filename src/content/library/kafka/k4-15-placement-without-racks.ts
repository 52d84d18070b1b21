import { defineScenario } from '#lessons/scenario';
import { OUTAGE, WRITES, zonedCluster } from '../../comparisons/zone-outage';

/** One side of the comparison of placements. Rules MP-1 and MP-8. */
export const scenario = defineScenario({
  id: 'placement-without-racks',
  number: 'K4.15',
  chapter: 'Leader failover',
  title: 'A zone fails without rack-aware placement',
  summary:
    'Without broker.rack, some partitions have two replicas in one zone. That zone fails, and they reject writes.',
  level: 'intermediate',
  keywords: [
    'broker.rack',
    'rack awareness',
    'replica placement',
    'replicas in the same zone',
    'multi-AZ',
    'AZ outage',
  ],
  modelId: 'kafka',
  sources: [
    { of: 'proposal', id: 'KIP-36' },
    { of: 'recording', run: 'cluster/zone-down' },
  ],
  config: zonedCluster({ isRackAware: false }),
  opensAt: 'failed',
  start: {
    label: 'start',
    name: 'Placement ignores zones',
    text: 'Six brokers run in three zones, but broker.rack was not set when the topic was created. Some partitions have two of their three replicas in one zone. The topic has min.insync.replicas=2.',
  },
  steps: [
    {
      command: OUTAGE.fail,
      beat: {
        label: 'failed',
        name: 'Zone A fails',
        text: 'Zone A fails, and takes brokers 1 and 2 with it. The controller keeps its quorum, because two of its three voters are in other zones.',
      },
    },
    { command: OUTAGE.moment },
    {
      command: OUTAGE.awaitFencing,
      beat: {
        label: 'fenced',
        name: 'Two are below min ISR',
        text: 'The controller fences both brokers, and two partitions fall below min.insync.replicas. Each had two replicas in zone A. Two other partitions had none there, and stay healthy.',
        subject: { topics: ['controller', 'isr', 'minIsr'] },
      },
      question: {
        ask: 'Brokers 1 and 2 are down. How many partitions will be below min.insync.replicas once the controller has fenced them?',
        about: { of: 'underMinIsrPartitions' },
        choices: [
          { answer: 2 },
          { answer: 0, ifOnly: 'no partition has two replicas in one zone' },
          { answer: 4, ifOnly: 'one missing replica is already too many' },
        ],
      },
    },
    ...WRITES,
    {
      command: OUTAGE.awaitWrites,
      beat: {
        label: 'writes',
        name: 'Two writes are rejected',
        text: 'The producer sends one record to each partition, and only four are acknowledged. The other two are rejected with NOT_ENOUGH_REPLICAS, and the producer keeps retrying.',
        subject: { topics: ['produce'] },
      },
    },
    { command: OUTAGE.restore },
    {
      command: OUTAGE.awaitRecovery,
      beat: {
        label: 'restored',
        name: 'Zone A returns',
        text: 'Zone A is restored, and the two waiting records are acknowledged. Setting broker.rack now would help only new partitions. Existing replicas move only in a reassignment.',
        subject: { topics: ['isr'] },
      },
    },
  ],
  checks: [
    {
      after: 'fenced',
      expect: { fenced: [1, 2], counts: { underReplicatedPartitions: 4, offlinePartitions: 0 } },
    },
    {
      after: 'writes',
      expect: {
        callbacks: {
          u: 'acknowledged',
          v: 'pending',
          w: 'pending',
          x: 'acknowledged',
          y: 'acknowledged',
          z: 'acknowledged',
        },
      },
    },
    {
      after: 'restored',
      expect: {
        counts: { underReplicatedPartitions: 0 },
        callbacks: {
          u: 'acknowledged',
          v: 'acknowledged',
          w: 'acknowledged',
          x: 'acknowledged',
          y: 'acknowledged',
          z: 'acknowledged',
        },
      },
    },
  ],
  breaks: [],
});
