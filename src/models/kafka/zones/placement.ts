import type { BrokerId } from '../../../core/ids';
import type { KafkaSettings } from '../config-schema';

/** Whether the controller's voters are processes of their own or share those of brokers (`process.roles`). */
export type ControllerPlacement = 'dedicated' | 'combined';

/** The settings that say where brokers and voters run. */
export type Placement = Required<Pick<KafkaSettings, 'zones' | 'voters'>>;

const VOTER_COUNT = 3;

/**
 * Lays out the brokers and three voters round-robin over `zoneCount` zones, which are named a, b, c and so on. Combined
 * voters share the first three brokers, so fewer brokers make fewer voters.
 */
export function roundRobinPlacement(
  brokers: readonly BrokerId[],
  zoneCount: number,
  controllers: ControllerPlacement,
): Placement {
  const zoneAt = (index: number): string => (10 + (index % zoneCount)).toString(36);
  return {
    zones: brokers.map((_, index) => zoneAt(index)),
    voters:
      controllers === 'combined'
        ? brokers.slice(0, VOTER_COUNT).map((broker) => ({ broker }))
        : Array.from({ length: VOTER_COUNT }, (_, index) => ({ zone: zoneAt(index) })),
  };
}
