import { KAFKA_4_4, olderRules } from '#models/kafka/defaults';
import { releaseOf } from '#models/kafka/versions';
import type { Scenario } from './scenario';

export interface KafkaVersion {
  readonly release: string;
  /** How many rules are switched back to an earlier behaviour, in a combination that no release had. */
  readonly olderRules: number;
}

/** The Kafka release whose replication rules a scenario runs with; null for another model. */
export function kafkaVersionOf({ modelId, config }: Scenario): KafkaVersion | null {
  if (modelId !== 'kafka') return null;
  const behaviour = ('kafka' in config ? config.kafka.behaviour : undefined) ?? KAFKA_4_4;
  const release = releaseOf(behaviour);
  return release === undefined
    ? { release: '4.4', olderRules: olderRules(behaviour) }
    : { release, olderRules: 0 };
}
