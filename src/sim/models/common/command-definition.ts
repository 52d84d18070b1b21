import type * as v from 'valibot';
import type { CommandIcon } from '#sim/core/control';
import type { FaultKind } from '#sim/core/fault';
import type { BrokerView, ClusterView } from '#sim/core/view';
import type { CommandMenu } from './command-menu';

/** The schema of one command: an object with a literal `type`, optionally piped through further checks. */
export type CommandSchema = v.GenericSchema<unknown, { readonly type: string }> & {
  readonly entries: v.ObjectEntries & { readonly type: { readonly literal: string } };
};

/** Everything about a command except its effect. Its type, its validation and its form derive from `schema`. */
export interface CommandDefinition<Schema extends CommandSchema = CommandSchema> {
  readonly schema: Schema;
  /**
   * What the command acts on. With `partition` or `topic`, it acts on the one that it names, or else on the first.
   * With `partitions`, the command's handler decides which partitions are meant if the command names none.
   */
  readonly scope?: 'partition' | 'topic' | 'partitions';
  /** A short name, for buttons and lists. */
  name(): string;
  /** What the command asks for, as an imperative sentence. */
  describe(command: v.InferOutput<Schema>): string;
  /** The fields that its form shows, in order, by name or dotted path. The schema decides the kind of each input. */
  form?(context: FormContext): FormHints<keyof Schema['entries'] & string>;
  /** Rejects in the form what is well-formed but pointless. Files and stored runs are not held to it. */
  checkForm?(command: v.InferOutput<Schema>): FieldProblem | null;
  /** Only recordings and files may hold it; the page does not offer it. */
  readonly hidden?: true;
  /** The icon of the control with which a lesson asks the learner to give it. With null or none, Next gives it. */
  icon?(command: v.InferOutput<Schema>): CommandIcon | null;
  /**
   * For a fault or an operator's request, its repair; null if this command is neither. Write its return type out,
   * because the type of a repair is inferred from these definitions.
   */
  fault?(command: v.InferOutput<Schema>): FaultKind | null;
  /** Why it would change nothing now, if that is so. */
  obstacle?(command: v.InferOutput<Schema>, view: ClusterView<unknown>): string | undefined;
  readonly menu?: CommandMenu<Omit<v.InferOutput<Schema>, 'type'>>;
}

type FormHints<Field extends string> = Readonly<
  Partial<Record<Exclude<Field, 'type'> | `${Field}.${string}`, InputHints>>
>;

/** What a schema cannot say about an input. */
export interface InputHints {
  readonly label: string;
  readonly hint?: string;
  /** The value that the input starts with; absent: empty. */
  readonly start?: string | number | undefined;
  /** Makes the input a list: labels by value, in order. */
  readonly choices?: readonly Choice[];
  /** Bounds that are narrower in the form than in the schema, both inclusive. */
  readonly min?: number;
  readonly max?: number;
  /** Added to the typed number after the bounds are checked, to convert timeline time to model time. */
  readonly origin?: number;
  /** The message for leaving it empty when it is needed. */
  readonly missing?: string;
  /** The message for filling it in when the other inputs leave no use for it. */
  readonly unexpected?: string;
  /** Replaces the schema's parsing: the fields that the text stands for, or what is wrong with it. */
  readonly parse?: (text: string, values: FieldValues) => object | string;
}

export interface Choice {
  readonly value: string;
  readonly label: string;
}

/** What was typed, by field name. */
export type FieldValues = Readonly<Record<string, string>>;

/** Why a form cannot be submitted, and which input is at fault. */
export interface FieldProblem {
  readonly field: string;
  readonly reason: string;
}

/** The moment at which a form is filled in. */
export interface FormContext {
  /** How many produce requests the run has had. */
  readonly produced: number;
  /** The model time at which the timeline's clock shows 0. Defaults to 0. */
  readonly startMs?: number;
  /** The names of the run's partitions; absent or empty in a run with one. */
  readonly partitions?: readonly string[];
  /** The command that the form changes; absent for a new one. */
  readonly original?: object | undefined;
  readonly view: Pick<
    ClusterView,
    'nowMs' | 'messages' | 'timers' | 'zones' | 'quorum' | 'clients'
  > & {
    readonly brokers: readonly Pick<BrokerView, 'brokerId' | 'state'>[];
  };
}

/** Commands that the command list shows together. A model with one group leaves its title empty. */
export interface CommandGroup {
  title(): string;
  readonly commands: readonly CommandDefinition[];
}

/** The union of the commands that these definitions validate. */
export type CommandsOf<Definition extends { readonly schema: CommandSchema }> = Readonly<
  v.InferOutput<Definition['schema']>
>;

/** Keeps the type of the schema, so that the functions of the definition are checked against it. */
export function defineCommand<Schema extends CommandSchema>(
  definition: CommandDefinition<Schema>,
): CommandDefinition<Schema> {
  return definition;
}

/** A fault must say how it is repaired, where the stage offers it, and whether a lesson can ask for it. */
export function defineFaultCommand<Schema extends CommandSchema>(
  definition: CommandDefinition<Schema> &
    Required<Pick<CommandDefinition<Schema>, 'icon' | 'fault' | 'menu'>>,
): CommandDefinition<Schema> {
  return definition;
}

export function typeOf({ schema }: CommandDefinition): string {
  return schema.entries.type.literal;
}

/** Returns a function that finds a command's definition among these. */
export function definitionsOf(definitions: readonly CommandDefinition[]) {
  const byType = new Map(definitions.map((definition) => [typeOf(definition), definition]));
  return ({ type }: { readonly type: string }) => byType.get(type);
}
