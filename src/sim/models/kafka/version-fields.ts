import type { FieldValues } from '../common/command-definition';
import { defaultsOf } from './versions';

/** A version's own defaults, as values of the configuration form. */
export function defaultFieldsOf(version: string): FieldValues {
  const { replicaLagTimeMaxMs, kafka } = defaultsOf(version);
  return {
    'kafka.uncleanLeaderElection': String(kafka.uncleanLeaderElection),
    replicaLagTimeMaxMs: String(replicaLagTimeMaxMs),
    'kafka.brokerSessionTimeoutMs': String(kafka.brokerSessionTimeoutMs),
  };
}
