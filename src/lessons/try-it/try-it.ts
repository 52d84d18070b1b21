import type { Command } from '#core/command';
import type { SimulationEvent } from '#core/event';
import type { Ms } from '#core/ids';
import type { ClusterConfig } from '#core/model';
import type { NamedSubject } from '#core/subject';
import type { MeasureName } from './measure-names';

/** One question, one slider and at most one switch. Each of their positions is a variation of one short run. */
export interface TryIt {
  /** What the slider answers. */
  readonly question: string;
  /** Follows the headline at every position. */
  readonly explanation?: string;
  /** Absent: the lesson's configuration. */
  readonly config?: ClusterConfig;
  /** The run that is varied. */
  readonly commands: readonly Command[];
  /** The cause that people drag. */
  readonly slider: Slider;
  /** A second cause, with a few values. */
  readonly switch?: Switch;
  /** What the chart shows for each value. */
  readonly outcome: MeasureName;
  /** Replaces the measure's own name on the chart. */
  readonly outcomeLabel?: string;
  /** A run belongs to the first region whose conditions it meets. */
  readonly regions: readonly Region[];
  /** Absent: the stage shows the frame that decides the outcome. */
  readonly shows?: Shown;
  /** What that picture is about. */
  readonly subject?: NamedSubject;
}

/** What a value changes. `commands` are positions in the Try it's commands, from 0. */
export type Cause =
  /** The time from each of these faults to its repair, in ms. */
  | { readonly of: 'length'; readonly commands: readonly number[] }
  /** When these faults begin, in ms. Their repairs move with them. */
  | { readonly of: 'start'; readonly commands: readonly number[] }
  /** How many of these commands are given. */
  | { readonly of: 'count'; readonly commands: readonly number[] }
  /** A number in each of these commands, such as `throttle`. */
  | { readonly of: 'number'; readonly commands: readonly number[]; readonly field: string }
  /** A setting, named as in the link of a comparison, such as `minInsyncReplicas` or `producer.acks`. */
  | { readonly of: 'setting'; readonly name: string };

export const UNITS = ['ms', 'count', 'bytesPerSecond'] as const;

export type Unit = (typeof UNITS)[number];

export interface Slider {
  /** The words before the value, such as "Broker 3 is unreachable for". */
  readonly label: string;
  /** What the value changes. */
  readonly varies: Cause;
  /** How the value is written. */
  readonly unit: Unit;
  /** The first value. */
  readonly from: number;
  /** No value is larger. */
  readonly to: number;
  /** The distance between two values. */
  readonly step: number;
  /** The value at first. Absent: `from`. */
  readonly start?: number;
}

export interface Switch {
  /** Its name, such as `acks`. */
  readonly label: string;
  /** What an option's value changes. */
  readonly varies: Cause;
  /** The value at first. Absent: that of the first option. */
  readonly start?: string;
  /** Links name an option by its value, and `name` is what people read instead. */
  readonly options: readonly { readonly value: string; readonly name?: string }[];
}

export const REGION_TONES = ['ok', 'warn', 'bad'] as const;

/** The values with one kind of result. Where it begins and ends follows from their runs. */
export interface Region {
  /** Its name on the chart. */
  readonly name: string;
  /** The result in one sentence, in which `{value}` and `{outcome}` are filled in. */
  readonly headline: string;
  /** Acknowledged, waiting or at risk, or failed or lost. Absent: no colour. */
  readonly tone?: (typeof REGION_TONES)[number];
  /** Each measure must be within its limits, which are inclusive. Absent: any run. */
  readonly when?: readonly {
    readonly measure: MeasureName;
    readonly min?: number;
    readonly max?: number;
  }[];
  /** Replaces the Try it's `shows`. */
  readonly shows?: Shown;
  /** Replaces the Try it's `subject`. */
  readonly subject?: NamedSubject;
}

/** A frame of a run. If the run has no such frame, the stage shows its end. */
export type Shown =
  /** The moment that decides this measure, once its news has reached the brokers. */
  | { readonly at: 'measure'; readonly measure: MeasureName }
  /** The first or the last event with all of these fields. */
  | { readonly at: 'first' | 'last'; readonly event: Partial<SimulationEvent> }
  /** The last frame up to this time. */
  | { readonly at: 'time'; readonly ms: Ms }
  /** The frame before the last repair of a fault. */
  | { readonly at: 'repair' }
  /** The last frame. */
  | { readonly at: 'end' };

/** The longest cluster time for which the commands can run the clock. */
export function longestDurationOf(commands: TryIt['commands']): Ms {
  return commands.reduce((sum, command) => {
    if (command.type === 'runUntil') return sum + command.limitMs;
    return sum + (command.type === 'advanceClock' ? command.ms : 0);
  }, 0);
}

/** Equal for two sliders or switches that vary the same thing. */
export function causeKey({ varies }: Slider | Switch): string {
  if (varies.of === 'setting') return varies.name;
  return [varies.of, ...varies.commands, ...(varies.of === 'number' ? [varies.field] : [])].join();
}

type Range = Pick<Slider, 'from' | 'to' | 'step'>;

export function valueCountOf({ from, to, step }: Range): number {
  return Math.max(0, Math.floor((to - from) / step) + 1);
}

export function valuesOf(range: Range): readonly number[] {
  return Array.from({ length: valueCountOf(range) }, (_, at) => range.from + at * range.step);
}

/** The values of the switch; without one, only null. */
export function optionsOf(tryIt: TryIt): readonly (string | null)[] {
  return tryIt.switch?.options.map(({ value }) => value) ?? [null];
}
