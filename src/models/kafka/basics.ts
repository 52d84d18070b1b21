import type { ModelBasics } from '../common/model-definition';
import { CAPABILITIES } from './capabilities';
import type { KafkaConfig } from './config-schema';
import { newRunSettings, settingsOf } from './defaults';
import { aimedAt } from './topics/command-target';
import { keysOfPartitions } from './topics/key-partition';
import { partitionCountOf } from './topics/topic-setup';

const DEFAULT_CONFIG = {
  brokers: [1, 2, 3],
  minInsyncReplicas: 2,
  replicaLagMaxOffsets: 0,
  replicaFetchMaxBytes: 1_048_576,
  replicaLagTimeMaxMs: 30_000,
  // Creating the topic takes 600 ms, so the first frame shows 100,000 ms.
  startMs: 99_400,
  kafka: newRunSettings([1, 2, 3]),
};
const CLUSTER_BROKERS = [1, 2, 3, 4];

export const kafkaBasics: ModelBasics<KafkaConfig> = {
  id: 'kafka',
  name: 'Apache Kafka',
  capabilities: CAPABILITIES,
  defaultConfig: DEFAULT_CONFIG,
  partitions: {
    defaultConfig: {
      ...DEFAULT_CONFIG,
      brokers: CLUSTER_BROKERS,
      kafka: {
        ...newRunSettings(CLUSTER_BROKERS),
        topics: [{ name: 'orders', partitions: 6, replicationFactor: 3, minInsyncReplicas: 2 }],
      },
    },
    aimedAt,
    keysFor(config) {
      const [topic] = settingsOf(config).topics ?? [];
      return topic === undefined ? [] : keysOfPartitions(partitionCountOf(topic));
    },
  },
};
