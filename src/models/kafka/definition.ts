import type { ModelDefinition } from '../common/model-definition';
import { CAPABILITIES } from './capabilities';
import { COMMAND_GROUPS, type KafkaCommand } from './commands';
import { configSchema, type KafkaConfig } from './config-schema';
import { newRunSettings, settingsOf } from './defaults';
import type { KafkaEvent } from './events';
import { KAFKA_METRICS } from './metrics/metrics';

declare module '../../core/registry' {
  interface ModelTypes {
    kafka: { config: KafkaConfig; command: KafkaCommand; event: KafkaEvent };
  }
}

export const kafkaDefinition: ModelDefinition<KafkaConfig> = {
  id: 'kafka',
  name: 'Apache Kafka',
  capabilities: CAPABILITIES,
  commandGroups: COMMAND_GROUPS,
  metrics: KAFKA_METRICS,
  configSchema,
  defaultConfig: {
    brokers: [1, 2, 3],
    minInsyncReplicas: 2,
    replicaLagMaxOffsets: 0,
    replicaFetchMaxBytes: 1_048_576,
    replicaLagTimeMaxMs: 30_000,
    // Creating the topic takes 600 ms, so the first frame shows 100,000 ms.
    startMs: 99_400,
    kafka: newRunSettings([1, 2, 3]),
  },
  backgroundTraffic: {
    isShown: (config) => settingsOf(config).showRoutine,
    withShown: (config, showRoutine) => ({
      ...config,
      kafka: { ...settingsOf(config), showRoutine },
    }),
  },
};
