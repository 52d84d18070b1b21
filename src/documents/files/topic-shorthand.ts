import type { KafkaConfig } from '#sim/models/kafka/config-schema';
import { defaultReplicationFactor } from '#sim/models/kafka/topics/topic-setup';
import { isObject, type Fields } from '#sim/core/fields';

/** Fills in what the topics of a normalized configuration omit. A topic that has its required fields is taken as it is, unless it relies on its version's default. */
export function withTopicDefaults(
  config: Fields,
  defaults: Pick<KafkaConfig, 'brokers' | 'minInsyncReplicas' | 'kafka'>,
): Fields {
  const { kafka, minInsyncReplicas = defaults.minInsyncReplicas } = config;
  if (!isObject(kafka) || !Array.isArray(kafka['topics'])) return config;
  const unclean = kafka['uncleanLeaderElection'] === true ? { uncleanLeaderElection: true } : {};
  const isUncleanByDefault =
    kafka['uncleanLeaderElection'] === undefined && defaults.kafka?.uncleanLeaderElection === true;
  const ofVersion = isUncleanByDefault && { uncleanLeaderElection: true };
  const size = { partitions: 1, replicationFactor: defaultReplicationFactor(defaults.brokers) };
  const topics = kafka['topics'].map((topic: unknown) => {
    if (!isObject(topic)) return topic;
    const required = { minInsyncReplicas, ...('replicas' in topic ? {} : size) };
    const isComplete = Object.keys(required).every((field) => field in topic);
    return { ...(!isComplete && { ...required, ...unclean }), ...ofVersion, ...topic };
  });
  return { ...config, kafka: { ...kafka, topics } };
}
