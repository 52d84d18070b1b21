import type { Command } from '../../../core/command';
import type { SimulationEvent } from '../../../core/event';
import type { StepNumber } from '../../../core/ids';
import type { KafkaConfig } from '../config-schema';
import { takeStep } from '../../../core/step';
import { brokerOf } from '../../../core/view';
import { textOf } from '../../../i18n/phrases';
import { settingsOf } from '../defaults';
import { INVARIANTS } from '../invariants/index';
import { kafka } from '../model';
import { effectiveMinIsr, type KafkaState } from '../state';
import { assertWellFormed } from '../well-formed';
import type { KafkaSituation } from '../history';

/** An invariant that broke: at which step, by which event, with which values. */
export interface Violation {
  readonly invariant: string;
  readonly step: StepNumber;
  readonly event: SimulationEvent['type'];
  readonly finding: string;
}

/** What 5.2 says of its invariants under "Holds when": these rest on clean elections and on disks that keep records. */
const CONDITIONAL = new Set([
  'noCommittedLoss',
  'ackedAllDurable',
  'consistentRead',
  'isrHoldsCommitted',
  'logMatching',
  'uncleanExclusion',
]);

/** What happened in a run after which Kafka itself promises less. */
export type Excuse =
  | 'dropped proposal'
  | 'min ISR raised'
  | 'unclean'
  | 'lastKnown'
  | 'lost log'
  | 'lossy crashes';

/** One run of Kafka with every invariant evaluated on every frame, and what excuses a broken promise. */
export class Player {
  state: KafkaState;
  /** Whether a leader dropped a proposal for a record that it knew: the known gap in Kafka's quorum superset invariant. */
  dropped = false;
  readonly commands: Command[] = [];
  readonly events: SimulationEvent[] = [];
  /** The first break of each invariant, in their order. */
  readonly violations: Violation[] = [];
  /** Breaks that nothing excuses: bugs, unless a switch is set. */
  readonly unexcused: Violation[] = [];
  /** The first reason why promises may be broken from now on; null: they may not. */
  excuse: Excuse | null = null;
  #situation: KafkaSituation;
  #losses = 0;
  #least: number;

  constructor(readonly config: KafkaConfig) {
    this.state = kafka.create(config);
    const view = kafka.view(this.state);
    this.#situation = { view, history: kafka.history.start(view) };
    this.#least = config.minInsyncReplicas;
    this.#run(null);
  }

  take(command: Command): void {
    this.commands.push(command);
    this.#run(command);
  }

  get situation(): KafkaSituation {
    return this.#situation;
  }

  #run(command: Command | null): void {
    for (const { event, state } of takeStep(kafka, this.state, this.commands.length, command)) {
      const before = this.#situation;
      const view = kafka.view(state);
      const after = {
        view,
        history: kafka.history.observe(before.history, before.view, event, view),
      };
      assertWellFormed(state);
      this.state = state;
      this.events.push(event);
      this.#situation = after;
      this.#excuse(event);
      if (dropsProposal(before, event)) this.dropped = true;
      if (this.dropped) this.excuse ??= 'dropped proposal';
      this.#check(before, event, after);
    }
  }

  #check(before: KafkaSituation, event: SimulationEvent, after: KafkaSituation): void {
    for (const invariant of INVARIANTS) {
      const { id } = invariant;
      if (this.violations.some(({ invariant }) => invariant === id)) continue;
      const finding = invariant.check(before, event, after);
      if (finding === null) continue;
      const violation = {
        invariant: id,
        step: this.commands.length,
        event: event.type,
        finding: textOf(finding),
      };
      this.violations.push(violation);
      const excused =
        id === 'quorumSuperset' ? this.dropped : this.excuse !== null && CONDITIONAL.has(id);
      if (!excused) this.unexcused.push(violation);
    }
  }

  #excuse(event: SimulationEvent): void {
    if (event.type === 'ConfigChanged' && event.name === 'min.insync.replicas') {
      this.#least = Math.min(this.#least, event.to);
      // The controller keeps an ELR by the new value while the leader still commits by the old one.
      if (event.to > event.from) this.excuse ??= 'min ISR raised';
    }
    if (event.type === 'PartitionChanged') {
      const { election } = event;
      if (election === 'unclean' || election === 'lastKnown') this.excuse ??= election;
    }
    if (event.type === 'LogTruncated' && event.cause === 'lostLog') this.#losses += 1;
    if (event.type === 'NodeChanged' && event.change === 'logLost') this.excuse ??= 'lost log';
    const { behaviour, replicas } = settingsOf(this.config);
    const allowed = behaviour.eligibleLeaderReplicas
      ? effectiveMinIsr(this.#least, replicas.length) - 1
      : 0;
    if (this.#losses > allowed) this.excuse ??= 'lossy crashes';
  }
}

/**
 * Whether a leader's proposal is dropped by a record that it knew already (BL-1: an equal partition epoch counts).
 * The controller may still grant the proposal, and until the leader hears of it, the maximal ISR can lack a
 * member of the controller's ISR. Kafka has this gap too.
 */
function dropsProposal({ view }: KafkaSituation, event: SimulationEvent): boolean {
  if (event.type !== 'IsrCommitted' || event.by !== 'metadata') return false;
  const known = brokerOf(view, event.leader)?.internals;
  if (!known) return false;
  return known.proposal !== null && known.partitionEpoch === event.partitionEpoch;
}

/** Plays a list of commands. */
export function play(config: KafkaConfig, commands: readonly Command[]): Player {
  const player = new Player(config);
  for (const command of commands) player.take(command);
  return player;
}
