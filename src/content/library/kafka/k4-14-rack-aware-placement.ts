import { defineScenario } from '#lessons/scenario';
import { OUTAGE, WRITES, zonedCluster } from '../../comparisons/zone-outage';

/** One side of the comparison of placements. Rules MP-2 and MP-8. */
export const scenario = defineScenario({
  id: 'rack-aware-placement',
  number: 'K4.14',
  chapter: 'Leader failover',
  title: 'A zone fails with rack-aware placement',
  summary:
    'With broker.rack set, every partition has one replica in each zone. A zone fails, and all partitions still accept writes.',
  level: 'intermediate',
  keywords: ['broker.rack', 'rack awareness', 'replica placement', 'multi-AZ', 'AZ outage'],
  modelId: 'kafka',
  sources: [
    { of: 'proposal', id: 'KIP-36' },
    { of: 'recording', run: 'cluster/zone-down' },
  ],
  config: zonedCluster({ isRackAware: true }),
  opensAt: 'failed',
  start: {
    label: 'start',
    name: 'One replica in each zone',
    text: 'Six brokers run in three zones, and broker.rack tells Kafka which. Kafka has placed one replica of every partition in each zone. The topic has min.insync.replicas=2.',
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
        name: 'All are under-replicated',
        text: 'The controller fences both brokers, and all six partitions are under-replicated. Each has lost exactly one replica, so none is below min.insync.replicas.',
        subject: { topics: ['controller', 'isr', 'minIsr'] },
      },
      question: {
        ask: 'Two of the six brokers are down. How many partitions will be under-replicated once the controller has fenced them?',
        about: { of: 'underReplicatedPartitions' },
        choices: [
          { answer: 6 },
          { answer: 2, ifOnly: 'only the partitions that those brokers lead are affected' },
          { answer: 0, ifOnly: 'Kafka replaces the missing replicas by itself' },
        ],
      },
    },
    ...WRITES,
    {
      command: OUTAGE.awaitWrites,
      beat: {
        label: 'writes',
        name: 'Every write succeeds',
        text: 'The producer sends one record to each partition, and all six are acknowledged. Every partition still has two in-sync replicas, in zones B and C.',
        subject: { topics: ['produce'] },
      },
    },
    { command: OUTAGE.restore },
    {
      command: OUTAGE.awaitRecovery,
      beat: {
        label: 'restored',
        name: 'Zone A returns',
        text: 'Zone A is restored, and every partition is healthy again. Compare this run with the next scenario, in which the same zone fails without rack-aware placement.',
        subject: { topics: ['isr'] },
      },
    },
  ],
  checks: [
    {
      after: 'fenced',
      expect: { fenced: [1, 2], counts: { underMinIsrPartitions: 0, offlinePartitions: 0 } },
    },
    {
      after: 'writes',
      expect: {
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
    { after: 'restored', expect: { counts: { underReplicatedPartitions: 0 } } },
  ],
  breaks: [],
});
