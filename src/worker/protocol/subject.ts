import type { SimulationEvent } from '#core/event';
import type { BrokerId } from '#core/ids';
import type { Internal } from '#core/internals';
import type { MetricKind, MetricValue } from '#core/metric';
import type { Highlight } from '#core/subject';

/** What the still of a frame is about. */
export interface Subject {
  readonly highlights: readonly Highlight[];
  readonly brokers: readonly BrokerId[];
  /** An author has named the highlights, so notes on anything else are left out. */
  readonly isNamed: boolean;
  /** What has just happened, oldest first: the frame's event, or at the end of a step the latest of each kind. */
  readonly events: readonly SimulationEvent[];
}

export type CardName = 'producer' | 'consumer' | 'controller';

/** What a scenario adds to the stage or keeps off it. It stays the same on the way to one of its steps. */
export interface Staging {
  /** A lesson shows the least. In a run that the user acts on, every message and link stays within reach. */
  readonly use: 'lesson' | 'comparison' | 'free play';
  /** The highlights that the step names. */
  readonly named: readonly Highlight[];
  /** The marks that have not been introduced yet. */
  readonly withheld: readonly Highlight[];
  /** Of its scenario's internals, those that the step is about; absent for all. */
  readonly internals?: readonly Internal[];
  readonly unusedCards: readonly CardName[];
  /** Whether any step has metrics, for which the stage then keeps room. */
  readonly hasTiles: boolean;
  /** How many records its longest log will have; null if no lesson about one partition says so. */
  readonly longestLog: number | null;
  /** The highlights that any of its steps names. */
  readonly lessonHighlights: readonly Highlight[];
  /** Whether leader epochs are drawn, each in its colour. A lesson leaves them out unless it is about them. */
  readonly coloursEpochs: boolean;
  /** The run's only step is the outcome of a Try it. */
  readonly isTryIt?: boolean;
}

/** A metric on the stage. */
export interface MetricTile {
  /** Its JMX name. */
  readonly name: string;
  readonly kind: MetricKind;
  /** The broker that it is about; null for a metric of the controller. */
  readonly broker: BrokerId | null;
  readonly value: MetricValue;
  /** The value before its latest change; null if it had none. */
  readonly former: MetricValue;
  /** Pinned by the user, and not named by the step. */
  readonly isPinned: boolean;
}
