/** Reads an object from one line: its tag, then the values that need no name, then `name=value` for the others. */
import * as v from 'valibot';
import { InputError } from '#base/input/input-error';
import { brokerId, endPoint, nodeId, recordValue } from '#base/input/schemas';
import { validate } from '#base/input/validate';
import { isObject, type Fields } from '#sim/core/fields';
import { booleanOf, parseJsonWithComments } from '../json';
import { foldName, matchingName } from '../names';
import { choicesOf, normalize, shapeOf } from '../normalize';
import {
  alternativesOf,
  bare,
  lineFieldsOf,
  isTime,
  lineName,
  usageOf,
  type Field,
} from './line-shape';
import t from '#texts/markdown-errors';
import { quantityOf } from './quantity';
import { isNearMiss, unknownName } from './unknown-name';
import { argumentsOf, wordsIn, type Arguments, type Items, type Named, type Word } from './words';

export interface LineOptions {
  /** The words that came before, for messages. */
  readonly start: string;
  /** The fields that are known before the line is read. The first may be its tag. */
  readonly given?: Fields;
  readonly tag?: string;
}

/** The object that a line stands for, not yet validated. Throws InputError. */
export function readLine(schema: v.GenericSchema, line: string, options: LineOptions): Fields {
  const json = jsonOf(line);
  if (json !== null) return json;
  const args = argumentsOf(line);
  const { object, usage, names } = takeObject(schema, args, options);
  const [[word], [named]] = [args.unnamed, args.named];
  if (named !== undefined) throw unknownName('option', named.path.join('.'), names);
  if (word !== undefined) {
    throw new InputError('', t().extraWord(word.text.slice(0, 40), usage));
  }
  return object;
}

/** The validated object that a line stands for. */
export function readValidLine<Value>(
  schema: v.GenericSchema<unknown, Value>,
  line: string,
  start: string,
): Value {
  return validate(schema, normalize(schema, readLine(schema, line, { start }), ''), '');
}

/** What has no spelling as a line can be written as in a JSON file. */
export function jsonOf(line: string): Fields | null {
  if (!/^\{\s*["}]/.test(line)) return null;
  try {
    return parseJsonWithComments(line) as Fields;
  } catch (error) {
    throw error instanceof InputError ? new InputError('', error.reason) : error;
  }
}

interface Taken {
  readonly object: Fields;
  readonly usage: string;
  /** The names that the line may have. */
  readonly names: readonly string[];
}

/** Takes the fields of an object out of the arguments. Those without a name or with a default come first, and the others as they are written. */
function takeObject(
  schema: v.GenericSchema,
  args: Arguments,
  { start, given = {}, tag }: LineOptions,
): Taken {
  const alternatives = alternativesOf(schema);
  if (alternatives !== null) {
    const tags = [...alternatives.byTag.keys()];
    // The usual goal is a state, so its tag may be left out.
    if (args.unnamed.length === 0 && args.named.length > 0 && tags.includes('state'))
      args.unnamed.push({ text: 'state', isQuoted: false });
    const [name, option] = takeName(args.unnamed, alternatives.byTag) ?? [];
    if (option === undefined) {
      const word = args.unnamed[0]?.text;
      if (word === undefined) throw new InputError('', t().missingChoice(start, tags.join(', ')));
      throw unknownName('choice', word, tags);
    }
    const { key } = alternatives;
    return takeObject(option, args, {
      start: `${start} ${name}`.trim(),
      given: { [key]: name },
      tag: key,
    });
  }
  const fields = lineFieldsOf(schema, tag ?? null, given);
  const usage = `${start} ${usageOf(fields)}`.trim();
  const names = fields.map(({ name }) => lineName(name));
  checkWords(fields, args.unnamed);
  const named = takeNamed(fields, args);
  const object: Record<string, unknown> = tag === undefined ? {} : { [tag]: given[tag] };
  for (const field of fields) {
    const { name, isRequired } = field;
    let value = name in named ? named[name] : given[name];
    if (value === undefined && field.isUnnamed) value = takeUnnamed(field, args.unnamed);
    if (value === undefined && field.isNested) {
      const inner = takeNested(field, args, start);
      names.push(...inner.names);
      if (isRequired || Object.keys(inner.object).length > 0) value = inner.object;
    }
    if (value === undefined && isRequired) throw new InputError('', t().missingWord(usage));
    if (value !== undefined && (name in given || !(name in named))) object[name] = value;
  }
  return { object: { ...object, ...named }, usage, names };
}

/**
 * The rule of near-miss.ts for a line. Where any word is a value, as in `produce a acks:1`, a word without quotes must not spell
 * an option, or be only punctuation. Throws InputError.
 */
function checkWords(fields: readonly Field[], words: readonly Word[]): void {
  const takesAnyWord = fields.some(
    ({ schema, isUnnamed }) =>
      isUnnamed && [schema, itemOf(schema)].some((each) => bare(each) === recordValue),
  );
  const options = fields.filter((field) => !field.isUnnamed && !field.isNested);
  for (const [at, { text, isQuoted }] of words.entries()) {
    if (isQuoted) continue;
    const hasValue = at < words.length - 1;
    const [first = '', ...others] = wordsIn(text);
    const option = options.find(({ name }) => {
      // In `crash broker 1`, the word only introduces the number.
      if (!takesAnyWord) return name === text && name !== 'broker' && hasValue;
      const own = foldName(lineName(name));
      const value = [first, ...others].join('').slice(own.length);
      const isJoined = /^.+[:=]/.test(text.normalize('NFKC'));
      if (isJoined || (/^(\d+|all)$/.test(words[at + 1]?.text ?? '') && others.length === 0))
        return isNearMiss(first, [own]);
      return (
        first.startsWith(own) &&
        (value === '' ? hasValue || first !== text : /^(\d+|all)$/.test(value))
      );
    });
    if (option !== undefined) {
      const name = lineName(option.name);
      throw new InputError(
        '',
        takesAnyWord ? t().optionAsValue(text.slice(0, 40), name) : t().noEqualsSign(name),
      );
    }
    if (takesAnyWord && /^([\p{P}<>|+]+$|[/;*-]{2})/u.test(text))
      throw new InputError('', t().marksAsValue(text.slice(0, 40)));
  }
}

function itemOf(schema: v.GenericSchema): v.GenericSchema {
  const shape = shapeOf(bare(schema));
  return shape.type === 'array' ? shape.item : schema;
}

/** Takes the first words if they spell a name, as `failZone`, `fail-zone` and `fail zone` do. */
export function takeName<Value>(
  words: Word[],
  byName: ReadonlyMap<string, Value>,
): [string, Value] | null {
  const names = new Map([...byName.keys()].map((name) => [foldName(name), name]));
  for (const count of [4, 3, 2, 1].filter((each) => each <= words.length)) {
    const given = words.slice(0, count).map(({ text }) => text);
    const name = names.get(foldName(given.join('')));
    if (name === undefined) continue;
    words.splice(0, count);
    return [name, byName.get(name) as Value];
  }
  return null;
}

function takeNamed(fields: readonly Field[], args: Arguments): Fields {
  let object: Fields = {};
  args.named = args.named.filter((named) => {
    const [first = '', ...rest] = named.path;
    const field = fields.find(({ name }) => matchingName(first, [name, lineName(name)]));
    // `client.rack` is a setting of the nested field, although there is a field `client`.
    const isSetting = rest.length > 0 && fields.some((each) => each.isNested && each !== field);
    if (field !== undefined && !isSetting) {
      checkUnit(first, field.name, named.words[0]?.text ?? '');
      object = assigned(object, field.name, field.schema, { ...named, path: rest });
      return false;
    }
    // `alterConfig min.insync.replicas=1` gives a choice and its value.
    const name = named.path.join('.');
    const isChoice = fields.some(
      ({ schema, isUnnamed }) =>
        isUnnamed && matchingName(name, choicesOf(bare(schema)).map(String)),
    );
    if (isChoice) args.unnamed.push({ text: name, isQuoted: false }, ...named.words);
    return !isChoice;
  });
  return object;
}

function takeNested(
  { schema, isRequired }: Field,
  args: Arguments,
  start: string,
): Omit<Taken, 'usage'> {
  const shape = shapeOf(bare(schema));
  if (shape.type === 'record') {
    const object = args.named.reduce<Fields>(
      (all, named) => assigned(all, named.path.join('.'), shape.value, { ...named, path: [] }),
      {},
    );
    args.named = [];
    return { object, names: [] };
  }
  if (isRequired) return takeObject(schema, args, { start });
  const fields = lineFieldsOf(schema, null);
  return { object: takeNamed(fields, args), names: fields.map(({ name }) => name) };
}

function takeUnnamed({ name, schema }: Field, words: Word[]): unknown {
  const inner = bare(schema);
  const isBroker = [brokerId, nodeId, endPoint].some((each) => each === inner);
  if (isBroker && /^(broker|the)$/i.test(words[0]?.text ?? '')) words.shift();
  const isList = shapeOf(inner).type === 'array';
  const taken = words.splice(0, isList ? words.length : 1);
  const [{ text } = { text: '' }] = taken;
  const isName = /^[^\d-]/.test(text) && !v.is(inner, text.toLowerCase());
  if (isBroker && isName) throw new InputError('', t().notABroker(text.slice(0, 40)));
  checkUnit('', name, text);
  return taken.length === 0
    ? undefined
    : valueOf(name, schema, { words: taken, hasBrackets: isList });
}

/** Nobody could tell seconds from milliseconds, unless the name that is written ends with `Ms`. Throws InputError. */
export function checkUnit(written: string, field: string, value: string): void {
  const isBare = /^[\d.]+$/.test(value) && value !== '0';
  if (isBare && isTime(field) && !/ms$/i.test(written)) throw new InputError('', t().noUnit(value));
}

/** The object with a value at `key`, or at the rest of the path below it. */
function assigned(object: Fields, key: string, schema: v.GenericSchema, named: Named): Fields {
  const [next, ...rest] = named.path;
  const old = Object.hasOwn(object, key) ? object[key] : undefined;
  const shape = shapeOf(bare(schema));
  if (old !== undefined && (next === undefined || !isObject(old)))
    throw new InputError('', t().givenTwice(key));
  if (next === undefined) return { ...object, [key]: valueOf(key, schema, named) };
  const inner = isObject(old) ? old : {};
  if (shape.type === 'record') {
    const isLeaf = !('entries' in shapeOf(bare(shape.value)));
    const [name, path] = isLeaf ? [named.path.join('.'), []] : [next, rest];
    return { ...object, [key]: assigned(inner, name, shape.value, { ...named, path }) };
  }
  const fields = lineFieldsOf(schema, null);
  const field = fields.find(({ name }) => matchingName(next, [name]));
  if (fields.length === 0) throw new InputError('', t().hasNoParts(key));
  if (field === undefined)
    throw unknownName(
      'option',
      next,
      fields.map(({ name }) => name),
    );
  return { ...object, [key]: assigned(inner, field.name, field.schema, { ...named, path: rest }) };
}

/** What cannot be converted is left for the validation to report. */
function valueOf(name: string, schema: v.GenericSchema, { words, hasBrackets }: Items): unknown {
  const inner = bare(schema);
  const shape = shapeOf(inner);
  const [word] = words;
  const plain = words.length === 1 && word?.isQuoted === false ? word.text : '';
  if (inner === recordValue && words.length === 1) return plain === 'null' ? null : word?.text;
  const isNone = /^(none|null)$/i.test(plain);
  if (isNone && !hasBrackets && v.is(schema, null)) return null;
  if (shape.type === 'array') {
    if (plain === 'none' && !hasBrackets) return [];
    return words.map((each) => valueOf(name, shape.item, { words: [each], hasBrackets: false }));
  }
  if (shape.type === 'record' || 'entries' in shape) {
    if (word === undefined) return {};
    const [part = '1'] = 'entries' in shape ? Object.keys(shape.entries) : choicesOf(shape.key);
    throw new InputError('', t().needsPart(name, `${name}.${String(part)}=${word.text}`));
  }
  if (shape.type === 'union' && (hasBrackets || words.length > 1))
    return words.map((each) => valueOf(name, inner, { words: [each], hasBrackets: false }));
  if (word === undefined || words.length > 1)
    throw new InputError('', t().needsOneValue(lineName(name)));
  // A request can carry any acks, so that a lesson can show its rejection, but a word is more likely a slip.
  if (name === 'acks' && !/^(-?\d*|all)$/i.test(plain))
    throw unknownName('choice', plain, ['0', '1', 'all']);
  if (plain === '' || shape.type === 'string') return word.text;
  if (/^-?\d[\d_]*$/.test(plain)) return Number(plain.replaceAll('_', ''));
  if (/^(true|false)$/i.test(plain) && v.is(inner, true)) return booleanOf(plain);
  return (shape.type === 'number' || isTime(name) ? quantityOf(plain)?.value : undefined) ?? plain;
}
