import * as v from 'valibot';
import type { Command } from '#core/command';
import { TITLE_LENGTH_MAX } from '#core/limits';
import type { ClusterConfig } from '#core/model';
import { text } from '#input/schemas';
import { validate } from '#input/validate';
import { modelOf, MODELS } from '#models/index';
import { commandList } from '#models/command-schema';
import { RUN_LIMIT_MS } from '#core/limits';
import { checkCommandTypes, modelFor } from './command-types';
import { isObject, type Fields } from './json';
import t from '#texts/files';
import { booleanOf, fieldOf, normalize } from './normalize';
import { readConfig } from './run-config';
import { titleOf } from './title';

/** What a run file holds: a run is its configuration and its commands. */
export interface RunFile {
  /** The run's name. By default, it is the file's name. */
  readonly title: string;
  /** `kafka` or `minikafka`. By default, it is `kafka`, unless the commands are those of MiniKafka. */
  readonly modelId: string;
  /** The scenario that the run branched from, if any. */
  readonly scenarioId: string | null;
  /** The configuration of the cluster. By default, it is that of a new run. */
  readonly config: ClusterConfig;
  /** The commands, in order. This is the only required field. */
  readonly commands: readonly Command[];
}

const NAME_MAX = 120;

const headEntries = {
  title: v.exactOptional(text(TITLE_LENGTH_MAX)),
  modelId: v.exactOptional(v.picklist(MODELS.map(({ id }) => id))),
  scenarioId: v.exactOptional(v.nullable(text(NAME_MAX))),
  // Its schema depends on the model.
  config: v.exactOptional(v.unknown()),
};

const runFile = v.strictObject({ ...headEntries, commands: commandList });

/** For each command that has any: its defaults, and the spellings that its schema does not reveal. */
const COMPLETIONS = new Map<unknown, (command: Fields) => Fields>([
  ['produce', ({ acks = 'all', ...rest }) => ({ ...rest, acks: acksOf(acks) })],
  ['read', (command) => ({ offset: 0, max: 0, ...command })],
  ['runUntil', (command) => ({ limitMs: RUN_LIMIT_MS, ...command })],
  ['alterConfig', withBooleanAsNumber],
]);

/** Reads the fields of a run file other than `format`. Throws InputError. */
export function readRun(fields: Fields, fileName: string | null): RunFile {
  const given = fieldOf(fields, 'commands');
  if (Array.isArray(given)) {
    checkCommandTypes(given, fieldOf(fields, 'modelId'), (index) => `commands[${index}]`);
  }
  const typed = normalize(runFile, fields, '') as Fields;
  const listed = typed['commands'];
  const completed = Array.isArray(listed)
    ? { ...typed, commands: listed.map(completeCommand) }
    : typed;
  const { title, scenarioId, config, commands, ...head } = validate(runFile, completed, '');
  const modelId = head.modelId ?? modelFor(commands.map(({ type }) => type));
  return {
    title: titleOf(title, fileName) ?? t().untitledRun,
    modelId,
    scenarioId: scenarioId === '' ? null : (scenarioId ?? null),
    config: readConfig(modelOf(modelId), config ?? {}),
    commands,
  };
}

/** A normalized command with its defaults. */
export function completeCommand(command: unknown): unknown {
  return isObject(command) ? (COMPLETIONS.get(command['type'])?.(command) ?? command) : command;
}

/** Any other string stays, since rejecting it with INVALID_REQUIRED_ACKS is part of the run. */
function acksOf(typed: unknown): unknown {
  const word = typeof typed === 'string' ? typed.trim().toLowerCase() : '';
  return ['all', '-1', '0', '1'].includes(word) ? word : typed;
}

function withBooleanAsNumber(command: Fields): Fields {
  const isSwitch = typeof command['name'] === 'string' && command['name'].endsWith('.enable');
  const value = isSwitch ? booleanOf(command['value']) : null;
  return value === null ? command : { ...command, value: Number(value) };
}
