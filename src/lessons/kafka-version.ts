import { settingsOf } from '#models/kafka/defaults';
import { versionOf, type RunVersion } from '#models/kafka/versions';
import type { Scenario } from './scenario';

export type { RunVersion };

/** The Kafka version whose replication rules a scenario runs with; null for another model. */
export function kafkaVersionOf({ modelId, config }: Scenario): RunVersion | null {
  return modelId === 'kafka' ? versionOf(settingsOf(config)) : null;
}
