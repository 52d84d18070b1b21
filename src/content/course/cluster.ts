/** What the lessons of part two have in common. */
import type { Command } from '#core/command';
import type { BrokerId } from '#core/ids';
import type { ConsumerSetup } from '#models/kafka/client-schemas';
import type { KafkaConfig, KafkaSettings } from '#models/kafka/config-schema';
import { kafkaCluster } from '#models/kafka/scenario-config';
import type { TopicSetup } from '#models/kafka/topics/topic-setup';

const PRODUCER = 'producer';

/** A cluster with Kafka's defaults, these topics and one producer. */
export function clusterWith(
  brokers: readonly BrokerId[],
  topics: readonly TopicSetup[],
  more: Partial<KafkaSettings> = {},
): KafkaConfig {
  const kafka = { topics, autoLeaderRebalance: true, startAtRest: true, ...more };
  return {
    ...kafkaCluster({ brokers, kafka }),
    clients: { producers: [{ client: PRODUCER, config: {} }], consumers: [] },
  };
}

/** The same with one partition, whose logs the stage shows record by record. */
export function clusterWithOnePartition(
  brokers: readonly BrokerId[],
  more: Partial<KafkaSettings>,
  consumers: readonly ConsumerSetup[] = [],
): KafkaConfig {
  return {
    ...kafkaCluster({ brokers, kafka: { startAtRest: true, ...more } }),
    clients: { producers: [{ client: PRODUCER, config: {} }], consumers },
  };
}

/** Without a topic, the record goes to the first. */
export function send(value: string, key?: string, topic?: string): Command {
  return {
    type: 'send',
    client: PRODUCER,
    value,
    ...(key !== undefined && { key }),
    ...(topic !== undefined && { topic }),
  };
}
