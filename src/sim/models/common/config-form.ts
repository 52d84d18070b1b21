import { parseWholeNumber } from '#base/input/whole-number';
import type { Choice, FieldProblem, FieldValues } from './command-definition';
import type { CommonConfig } from './config';
import t from '#texts/common-config';

/** One setting as an input; `choices` make it a list. Its name is its path in the configuration. */
export interface ConfigField {
  readonly name: string;
  readonly label: string;
  readonly start: string;
  readonly hint: string;
  /** The heading above it; empty for the settings that everybody needs. */
  readonly group: string;
  readonly choices: readonly Choice[];
}

/** How a model's configuration is edited. */
export interface ConfigForm<Config> {
  /** The inputs, filled with `config`. Labels are Kafka's names where Kafka has the setting. */
  fields(config: Config): readonly ConfigField[];
  /** The configuration that was typed, or the first input that is no whole number. The rest comes from `base`. */
  parse(values: FieldValues, base: Config): { config: Config } | { problem: FieldProblem };
  /** The inputs of a new cluster that follow what was `typed`, as a default follows the version. */
  following?(typed: FieldValues, base: Config): FieldValues;
}

const NUMBERS = [
  'minInsyncReplicas',
  'replicaLagMaxOffsets',
  'replicaLagTimeMaxMs',
  'replicaFetchMaxBytes',
  'startMs',
] as const;

type NumberName = (typeof NUMBERS)[number];

export function numberField(
  config: CommonConfig,
  name: NumberName,
  words: { label: string; hint: string; group?: string },
): ConfigField {
  return { name, start: String(config[name]), group: '', choices: [], ...words };
}

/** The inputs that every configuration form starts with. */
export function commonFields(config: CommonConfig): readonly ConfigField[] {
  return [
    {
      name: 'brokers',
      label: t().brokersLabel,
      start: config.brokers.join(', '),
      hint: t().brokersHint,
      group: '',
      choices: [],
    },
    numberField(config, 'minInsyncReplicas', {
      label: 'min.insync.replicas',
      hint: t().minIsrHint,
    }),
  ];
}

export function startField(
  config: CommonConfig,
  words: { hint: string; group?: string },
): ConfigField {
  return numberField(config, 'startMs', { label: t().startLabel, ...words });
}

/** Reads the common fields. Their limits are the model's to check. */
export function parseCommonFields<Config extends CommonConfig>(
  values: FieldValues,
  base: Config,
): { config: Config } | { problem: FieldProblem } {
  const brokers = parseNumbers('brokers', values['brokers'] ?? '');
  if ('problem' in brokers) return brokers;
  const typed: Partial<Record<NumberName, number>> = {};
  for (const name of NUMBERS) {
    const parsed = parseNumber(name, values[name] ?? String(base[name]));
    if ('problem' in parsed) return parsed;
    typed[name] = parsed.number;
  }
  return { config: { ...base, ...typed, brokers: brokers.numbers } };
}

export function parseNumber(
  field: string,
  text: string,
): { number: number } | { problem: FieldProblem } {
  const number = parseWholeNumber(text);
  return typeof number === 'string' ? { problem: { field, reason: number } } : { number };
}

/** Whole numbers that are separated by commas. */
export function parseNumbers(
  field: string,
  text: string,
): { numbers: readonly number[] } | { problem: FieldProblem } {
  const numbers: number[] = [];
  for (const part of text.split(',')) {
    const parsed = parseNumber(field, part.trim());
    if ('problem' in parsed) return parsed;
    numbers.push(parsed.number);
  }
  return { numbers };
}
