/** The cluster in which a consumer can read from a follower. */
import type { Command } from '#core/command';
import type { KafkaConfig } from '#models/kafka/config-schema';
import { clusterWithOnePartition } from './cluster';

export const CONSUMER = 'consumer';

function consumerConfig(zone?: string) {
  return { 'auto.offset.reset': 'earliest', ...(zone !== undefined && { 'client.rack': zone }) };
}

/** Brokers 1, 2 and 3 are in zones a, b and c. One consumer polls, with `zone` as its client.rack. */
export function clusterInZones(zone?: string): KafkaConfig {
  return clusterWithOnePartition(
    [1, 2, 3],
    { zones: ['a', 'b', 'c'], rackAwareReplicaSelector: true },
    [{ client: CONSUMER, config: consumerConfig(zone), polling: true }],
  );
}

export function consumerInZone(zone: string): Command {
  return { type: 'configureConsumer', client: CONSUMER, config: consumerConfig(zone) };
}
