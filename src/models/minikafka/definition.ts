import type { CommandType } from '../../core/command';
import type { ModelDefinition } from '../common/model-definition';
import { miniKafkaBasics } from './basics';
import { COMMANDS, type MiniKafkaCommand } from './commands';
import { configSchema, type MiniKafkaConfig } from './config-schema';
import type { MiniKafkaEvent } from './events';
import { MINIKAFKA_METRICS } from './metrics';

declare module '../../core/registry' {
  interface ModelTypes {
    minikafka: { config: MiniKafkaConfig; command: MiniKafkaCommand; event: MiniKafkaEvent };
  }
}

/** MiniKafka has no processes and no network that could fail. */
const OPERATOR_COMMANDS: ReadonlySet<CommandType> = new Set([
  'promote',
  'removeFromIsr',
  'rejoin',
  'restartCluster',
  'truncateReplica',
]);

export const miniKafkaDefinition: ModelDefinition<MiniKafkaConfig> = {
  ...miniKafkaBasics,
  commandGroups: [{ title: () => '', commands: COMMANDS }],
  faults: {
    faultOf: ({ type }) => (OPERATOR_COMMANDS.has(type) ? { repair: [], isRequest: true } : null),
    covers: () => false,
    partsOf: (repair) => [repair],
  },
  metrics: MINIKAFKA_METRICS,
  configSchema,
};
