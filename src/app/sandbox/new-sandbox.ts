import type { ClusterConfig } from '#sim/core/model';
import { basicsOf } from '#sim/models/basics';
import type { RunInfo } from '#worker/protocol/index';
import t from '#texts/run-labels';

/** Slow enough for each record to be followed on the stage. */
const SEND_INTERVAL_MS = 2_000;
/** As in the lessons. With Kafka's 30 s, a waiting write times out before the ISR shrinks. */
export const LAG_LIMIT_MS = 10_000;

interface Sandbox {
  readonly modelId: string;
  readonly config: ClusterConfig;
  readonly title: string;
}

/** What a sandbox of a model starts with. MiniKafka has no clients, and makes its own calls in live play. */
export function newSandbox(modelId = 'kafka'): Sandbox {
  const { defaultConfig, capabilities } = basicsOf(modelId);
  const clients = {
    producers: [{ client: 'producer', intervalMs: SEND_INTERVAL_MS }],
    consumers: [{ client: 'consumer', config: { 'auto.offset.reset': 'earliest' }, polling: true }],
  };
  const config = capabilities.network
    ? { ...defaultConfig, replicaLagTimeMaxMs: LAG_LIMIT_MS, clients }
    : defaultConfig;
  return { modelId, config, title: sandboxTitle(modelId, config) };
}

export function sandboxTitle(modelId: string, config: ClusterConfig): string {
  const { name, partitions } = basicsOf(modelId);
  const isCluster = (partitions?.keysFor(config).length ?? 0) > 1;
  return isCluster ? t().newClusterTitle : t().newRunTitle(name);
}

/** A Kafka sandbox with several partitions. */
export function newClusterSandbox(): Sandbox {
  const { modelId, config } = newSandbox();
  const cluster = {
    ...config,
    ...basicsOf(modelId).partitions?.defaultConfig,
    replicaLagTimeMaxMs: LAG_LIMIT_MS,
  };
  return { modelId, config: withKeys(modelId, cluster, config), title: t().newClusterTitle };
}

/**
 * Has the producers write to each partition in turn. Without keys, they would stay with one for a long time. `before` is
 * the configuration that they come from: a producer that was given other keys or none there stays as it is.
 */
export function withKeys(
  modelId: string,
  config: ClusterConfig,
  before: ClusterConfig,
): ClusterConfig {
  if (!('clients' in config)) return config;
  const keysFor = (of: ClusterConfig) => basicsOf(modelId).partitions?.keysFor(of) ?? [];
  const [usual, fitting] = [keysFor(before).join(), keysFor(config)];
  const producers = config.clients.producers.map(({ keys: own = [], ...producer }) => {
    const keys = own.join() === usual ? fitting : own;
    return keys.length === 0 ? producer : { ...producer, keys };
  });
  return { ...config, clients: { ...config.clients, producers } };
}

/** Whether a run writes and reads by itself in live play, and belongs to no scenario. */
export function isLiveSandbox({ kind, capabilities, config }: RunInfo): boolean {
  return kind === 'sandbox' && ('clients' in config || !capabilities.network);
}
