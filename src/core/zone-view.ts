import type { BrokerId } from './ids';

/** An availability zone, which Kafka calls a rack. */
export interface ZoneView {
  readonly name: string;
  /** Ascending. Empty if the zone holds only dedicated voters. */
  readonly brokers: readonly BrokerId[];
  /** How many of its brokers and dedicated voters are down. */
  readonly down: 'none' | 'some' | 'all';
  /** Whether a network partition separates it from every other zone. */
  readonly partitioned: boolean;
}

/** The voters of the controller quorum. */
export interface QuorumView {
  readonly voters: readonly VoterView[];
  /** The size of the largest group of voters that are up and can reach each other. */
  readonly connected: number;
  readonly majority: number;
}

export interface VoterView {
  /** Its position in the configuration, from 1. */
  readonly id: number;
  /** The broker whose process it shares; null for a dedicated voter. */
  readonly broker: BrokerId | null;
  readonly zone: string | null;
  /** `unreachable`: it is up, but outside the largest group. */
  readonly state: 'connected' | 'unreachable' | 'paused' | 'down';
}

export function zoneOfBroker(
  { zones }: { readonly zones?: readonly ZoneView[] },
  broker: BrokerId,
): ZoneView | undefined {
  return zones?.find(({ brokers }) => brokers.includes(broker));
}

export function lacksQuorum({ quorum }: { readonly quorum?: QuorumView }): boolean {
  return quorum !== undefined && quorum.connected < quorum.majority;
}
