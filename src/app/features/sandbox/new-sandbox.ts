import type { ClusterConfig } from '../../../core/model';
import { modelOf } from '../../../models';
import { newRunSettings } from '../../../models/kafka/defaults';
import { sandboxBar as t } from './messages/sandbox-bar';

/** Slow enough for each record to be followed on the stage. */
const SEND_INTERVAL_MS = 2_000;

interface Sandbox {
  readonly modelId: string;
  readonly config: ClusterConfig;
  readonly title: string;
}

/** What a sandbox of a model starts with. MiniKafka has no clients, and makes its own calls in live play. */
export function newSandbox(modelId = 'kafka'): Sandbox {
  const { name, defaultConfig, capabilities } = modelOf(modelId);
  const clients = {
    producers: [{ client: 'producer', intervalMs: SEND_INTERVAL_MS }],
    consumers: [{ client: 'consumer', config: { 'auto.offset.reset': 'earliest' }, polling: true }],
  };
  const config = capabilities.network ? { ...defaultConfig, clients } : defaultConfig;
  return { modelId, config, title: t().newRunTitle(name) };
}

/** A Kafka sandbox with one topic of six partitions on four brokers. */
export function newClusterSandbox(): Sandbox {
  const sandbox = newSandbox();
  const brokers = [1, 2, 3, 4];
  const { minInsyncReplicas } = sandbox.config;
  const topics = [{ name: 'orders', partitions: 6, replicationFactor: 3, minInsyncReplicas }];
  const config = { ...sandbox.config, brokers, kafka: { ...newRunSettings(brokers), topics } };
  return { ...sandbox, config, title: t().newClusterTitle };
}
