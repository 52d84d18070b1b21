/** A command as one line. Its syntax follows from its schema, so the table of commands is its only definition. */
import type { Command } from '#sim/core/command';
import { InputError } from '#base/input/input-error';
import { anyCommand } from '#sim/models/command-schema';
import { ALL_COMMANDS, offeredTypes } from '#sim/models/index';
import { completeCommand } from '../complete-command';
import type { Fields } from '#sim/core/fields';
import { readField } from '../normalize';
import { lineFieldsOf, usageOf } from './line-shape';
import t from '#texts/markdown-errors';
import { jsonOf, readLine, takeName } from './read-line';
import { unknownName } from './unknown-name';
import { quoted } from './words';
import { readsBack, writeLine } from './write-line';

/** The two commands that a line calls by another name. */
const WAITS = new Map([
  ['advanceClock', 'wait'],
  ['runUntil', 'wait until'],
]);

/** A line that ends as a sentence does, has four words without digits, or has five Han characters. */
const SENTENCE = /\s\p{L}+[.!?]$|^(\p{L}+,? ){3}\p{L}|\p{Script=Han}{5}/u;

const TYPES = new Map(
  [...ALL_COMMANDS.keys()].flatMap((type) =>
    [type, WAITS.get(type) ?? type].map((name) => [name, type]),
  ),
);

export function nameOf(type: string): string {
  return WAITS.get(type) ?? type;
}

/** A command's type, and the fields that a file may leave out. */
function givenFields(type: string): Fields {
  return { type, ...(completeCommand({ type }) as Fields) };
}

/** For an unknown command, the error suggests a command of the model, or one of `otherWords`. Throws InputError. */
export function readCommand(
  line: string,
  modelId: string,
  otherWords: readonly string[] = [],
): Command {
  const fields =
    jsonOf(line) ?? fieldsOfLine(line, () => [...offeredTypes(modelId).map(nameOf), ...otherWords]);
  return readField(anyCommand, fields, '');
}

function fieldsOfLine(line: string, offered: () => readonly string[]): Fields {
  const words = line.split(/\s+/, 4).map((text) => ({ text, isQuoted: false }));
  const count = words.length;
  const [, type = ''] = takeName(words, TYPES) ?? [];
  const schema = ALL_COMMANDS.get(type)?.schema;
  if (schema === undefined && SENTENCE.test(line)) throw new InputError('', t().captionInRun);
  if (schema === undefined) throw unknownName('command', words[0]?.text ?? '', offered());
  let rest = line.replace(new RegExp(`^(\\S+\\s*){${count - words.length}}`), '');
  if (type === 'advanceClock' && /^for [a-z]/i.test(rest)) throw new InputError('', t().waitFor);
  // Elsewhere, `2 s` could be two records.
  if (WAITS.has(type))
    rest = rest.replace(/^for /, '').replace(/(?<=\d) (?=(ms|s|sec|seconds?|min|minutes?)\b)/g, '');
  const fields = readLine(schema, rest, {
    start: nameOf(type),
    given: givenFields(type),
    tag: 'type',
  });
  if (endsInCommand(rest)) throw new InputError('', t().twoCommands);
  return fields;
}

/** In `produce a wait 1s`, a second command would be two more records. */
function endsInCommand(rest: string): boolean {
  const words = rest
    .slice(-100)
    .split(/[\s,]+/)
    .slice(1);
  const start = words.findIndex((word, at) => TYPES.has(word) && at < words.length - 1);
  if (start === -1 || /["'“„‘#]|\/\//.test(rest)) return false;
  return readsBack(true, () => 'type' in readCommand(words.slice(start).join(' '), 'kafka'));
}

export function writeCommand(command: Command): string {
  const { type } = command;
  const schema = ALL_COMMANDS.get(type)?.schema;
  const line =
    `${nameOf(type)} ${schema ? writeLine(schema, command, givenFields(type)) : ''}`.trim();
  return readsBack(command, () => readCommand(line, 'kafka')) ? line : quoted(command);
}

/** The form of a command's line, such as `crash NODE [keep=…]`. */
export function commandUsage(type: string): string {
  const schema = ALL_COMMANDS.get(type)?.schema;
  return `${nameOf(type)} ${schema ? usageOf(lineFieldsOf(schema, 'type', givenFields(type))) : ''}`.trim();
}
