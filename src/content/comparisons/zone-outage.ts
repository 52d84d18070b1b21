/** The cluster and the commands that the two scenarios about rack-aware placement share. */
import type { Command } from '#core/command';
import type { KafkaConfig } from '#models/kafka/config-schema';
import { kafkaCluster } from '#models/kafka/scenario-config';
import { placeReplicas } from '#models/kafka/topics/placer';
import { roundRobinPlacement } from '#models/kafka/zones/placement';

const BROKERS = [1, 2, 3, 4, 5, 6];
const ZONES = ['a', 'a', 'b', 'b', 'c', 'c'];
const VALUES = ['u', 'v', 'w', 'x', 'y', 'z'];
const PRODUCER = 'producer';

/** Two brokers in each of three zones. Kafka's placer assigns the replicas, with or without knowing the zones (MP-1, MP-2). */
export function zonedCluster({ isRackAware }: { isRackAware: boolean }): KafkaConfig {
  const replicas = placeReplicas({
    brokers: BROKERS.map((brokerId, at) => ({
      brokerId,
      rack: isRackAware ? ZONES[at] : undefined,
    })),
    partitions: VALUES.length,
    replicationFactor: 3,
    seed: 1,
  });
  const topics = [{ name: 'orders', minInsyncReplicas: 2, replicas }];
  const placement = roundRobinPlacement(BROKERS, ZONES, 'dedicated');
  return {
    ...kafkaCluster({ brokers: BROKERS, kafka: { ...placement, topics, startAtRest: true } }),
    clients: { producers: [{ client: PRODUCER, config: {} }], consumers: [] },
  };
}

export const OUTAGE = {
  fail: { type: 'failZone', zone: 'a' },
  /** Separates a caption from the question after it. */
  moment: { type: 'advanceClock', ms: 1 },
  awaitFencing: { type: 'advanceClock', ms: 11_000 },
  awaitWrites: { type: 'advanceClock', ms: 1_000 },
  restore: { type: 'restoreZone', zone: 'a' },
  awaitRecovery: { type: 'advanceClock', ms: 6_000 },
} as const satisfies Record<string, Command>;

/** Steps that send one record to each partition. */
export const WRITES: readonly { readonly command: Command }[] = VALUES.map((value, partition) => ({
  command: { type: 'send', client: PRODUCER, value, partition },
}));
