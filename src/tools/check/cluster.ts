import type { Command } from '#sim/core/command';
import type { SimulationEvent } from '#sim/core/event';
import type { BrokerId, Ms } from '#base/ids';
import type { KafkaConfig } from '#sim/models/kafka/config-schema';
import { create, open } from '#sim/models/kafka/create';
import { decide } from '#sim/models/kafka/decide';
import { kafkaDefaults } from '#sim/models/kafka/defaults';
import { happenNext } from '#sim/models/kafka/rules/clock';
import { kafkaCluster } from '#sim/models/kafka/scenario-config';
import { Sim } from '#sim/models/kafka/sim';
import type { KafkaState } from '#sim/models/kafka/state';
import { defaultsOf, knownVersionFor, versionSettings } from '#sim/models/kafka/versions';
import { defaultZoneNames } from '#sim/models/kafka/zones/placement';
import type { RowId } from './result';
import { behaviourOf, isIdempotent, modeOf, type CheckSettings } from './settings';

export const PRODUCER = 'producer';

/** The brokers are numbered from 1, and broker 1 leads at the start. */
export function brokersOf({ replicas }: CheckSettings): readonly BrokerId[] {
  return Array.from({ length: replicas }, (_, index) => index + 1);
}

/** The defaults of the settings' Kafka version. */
export function versionDefaultsOf(settings: CheckSettings) {
  return defaultsOf(settings.kafka, modeOf(settings) === 'zookeeper' ? 'zookeeper' : 'usual');
}

/**
 * The configurations that a row searches. One or two voters lose their majority with one node, so a fault that hits the
 * leader either stops the quorum too and blocks writes, or leads to a failover that may lose records. Both are tried
 * wherever the cluster has a place for a leader without a voter.
 */
export function configsOf(settings: CheckSettings, id: RowId): readonly KafkaConfig[] {
  const { controllers, voters, replicas, zones } = settings;
  const hasOtherPlace = {
    dedicated: id === 'one-zone' && voters < zones,
    combined: voters < replicas,
    mixed: true,
  }[controllers];
  return [configOf(settings), ...(voters < 3 && hasOtherPlace ? [configOf(settings, 1)] : [])];
}

/**
 * The run configuration of the settings. Everything that they leave open has Kafka's default. The voters take the places
 * from `firstVoter` on, of which 0 is the leader's. A combined voter without a replica has only its zone.
 */
export function configOf(settings: CheckSettings, firstVoter = 0): KafkaConfig {
  const brokers = brokersOf(settings);
  const defaults = versionDefaultsOf(settings);
  const zoneNames = defaultZoneNames(settings.zones);
  const zoneAt = (place: number) => zoneNames[place % zoneNames.length] ?? '';
  const voters = Array.from({ length: settings.voters }, (_, index) => {
    const place = firstVoter + index;
    const broker = settings.controllers === 'dedicated' ? undefined : brokers[place];
    return broker === undefined ? { zone: zoneAt(place) } : { broker };
  });
  const producerConfig = {
    acks: settings.acks,
    'enable.idempotence': isIdempotent(settings),
    // The search chooses the moment at which a request leaves, which lingering would only shift.
    'linger.ms': 0,
  };
  return {
    ...kafkaCluster({ brokers, minIsr: settings.minIsr, lagMs: defaults.replicaLagTimeMaxMs }),
    kafka: {
      ...kafkaDefaults(brokers),
      ...defaults.kafka,
      zones: brokers.map((_, place) => zoneAt(place)),
      voters,
      uncleanLeaderElection: settings.unclean,
      ...versionSettings(knownVersionFor(settings.kafka)),
      behaviour: behaviourOf(settings),
    },
    clients: { producers: [{ client: PRODUCER, config: producerConfig }], consumers: [] },
  };
}

/** The state of a run's first frame. */
export function openedState(config: KafkaConfig): KafkaState {
  let state = create(config);
  open({
    get state() {
      return state;
    },
    commandNumber: 0,
    write: (written) => (state = written),
    emit: ignore,
  });
  return state;
}

function ignore(): void {
  // The search reads states, not frames.
}

/** The Kafka model, run from any state without the engine's frames. States are immutable, so a fork costs nothing. */
export class Cluster {
  readonly #sim: Sim;
  /** How many messages and timers were handled. */
  steps = 0;

  constructor(state: KafkaState, emit: (event: SimulationEvent) => void = ignore) {
    this.#sim = new Sim({ state, commandNumber: 1, write: ignore, emit });
  }

  get state(): KafkaState {
    return this.#sim.state;
  }

  /** How many events have happened, background traffic aside. */
  get events(): number {
    return this.#sim.facts;
  }

  apply(commands: readonly Command[]): void {
    for (const command of commands) decide(this.#sim, command);
  }

  /** Handles the next message or timer. If none is due by `untilMs`, it sets the clock to that time and returns false. */
  step(untilMs: Ms): boolean {
    if (happenNext(this.#sim, untilMs)) {
      this.steps += 1;
      return true;
    }
    this.#sim.update({ nowMs: untilMs });
    return false;
  }
}
