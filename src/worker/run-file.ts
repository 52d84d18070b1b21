import * as v from 'valibot';
import type { Command } from '../core/command';
import { RUN_FILE_BYTES_MAX } from '../core/limits';
import type { ClusterConfig } from '../core/model';
import { validate, parseJson } from '../input/validate';
import { commandList, configSchemaFor, runTitle } from './check-input';
import type { RunSource } from './run';
import { Rejection, wrongInput } from './rejection';
import { text } from '../input/schemas';

/** Names the kind and the version of a run file. */
const FORMAT = 'isrscope-run/1';

/** What a run file holds; a run is its configuration and its commands. */
export interface RunFile {
  readonly title: string;
  readonly modelId: string;
  readonly scenarioId: string | null;
  readonly config: ClusterConfig;
  readonly commands: readonly Command[];
}

const NAME_MAX = 120;

const runFile = v.lazy((input) =>
  v.strictObject({
    format: v.literal(FORMAT),
    title: runTitle,
    modelId: text(NAME_MAX, 1),
    scenarioId: v.nullable(text(NAME_MAX, 1)),
    config: configSchemaFor(input),
    commands: commandList,
  }),
);

/**
 * A run as the text of a file: JSON, one command a line and fields in one order, so that two files can be
 * compared by line.
 */
export function writeRunFile(source: RunSource): string {
  const { title, modelId, scenarioId } = source.run;
  const config = validate(configSchemaFor(source.run), source.run.config, 'config');
  const commands = validate(commandList, source.commands, 'commands');
  const fields = [
    ['format', FORMAT],
    ['title', title],
    ['modelId', modelId],
    ['scenarioId', scenarioId],
    ['config', config],
  ].map(([name, value]) => `  ${JSON.stringify(name)}: ${JSON.stringify(value)},\n`);
  const lines = commands.map((command) => `\n    ${JSON.stringify(command)}`).join(',');
  const end = lines === '' ? '' : '\n  ';
  return `{\n${fields.join('')}  "commands": [${lines}${end}]\n}\n`;
}

/** Parses a run file. Throws an InputError that names the field, or a Rejection for a newer format. */
export function readRunFile(fileText: unknown): RunFile {
  if (typeof fileText !== 'string') throw wrongInput('file', (t) => t.notAText);
  if (fileText.length > RUN_FILE_BYTES_MAX) {
    throw wrongInput('file', (t) => t.largerThan(RUN_FILE_BYTES_MAX));
  }
  const value = parseJson(fileText, 'file');
  const format =
    typeof value === 'object' && value !== null && 'format' in value ? value.format : null;
  if (typeof format === 'string' && format !== FORMAT && format.startsWith('isrscope-run/')) {
    throw new Rejection({ kind: 'version', field: 'format' }, (t) => ({
      reason: t.anotherVersion(format.slice(0, 40), FORMAT),
      advice: t.openWithANewer,
    }));
  }
  return validate(runFile, value, '');
}
