import type { ClusterConfig } from '../../../core/model';
import { modelOf } from '../../../models';
import { sandboxBar as t } from './messages/sandbox-bar';

/** Slow enough for each record to be followed on the stage. */
const SEND_INTERVAL_MS = 2_000;

/** What a sandbox of a model starts with. MiniKafka has no clients, and makes its own calls in live play. */
export function newSandbox(modelId = 'kafka'): {
  modelId: string;
  config: ClusterConfig;
  title: string;
} {
  const { name, defaultConfig, capabilities } = modelOf(modelId);
  const clients = {
    producers: [{ client: 'producer', intervalMs: SEND_INTERVAL_MS }],
    consumers: [{ client: 'consumer', config: { 'auto.offset.reset': 'earliest' }, polling: true }],
  };
  const config = capabilities.network ? { ...defaultConfig, clients } : defaultConfig;
  return { modelId, config, title: t().newRunTitle(name) };
}
