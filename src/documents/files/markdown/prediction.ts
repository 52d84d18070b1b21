/** A `predict` block: what is asked about on its first line, then the question, then a list of choices. */
import { ERROR_CODES } from '#sim/core/error-codes';
import { InputError } from '#base/input/input-error';
import { LESSON_PARTS } from '#documents/lessons/lesson-schema';
import type { Probe, ProbeValue, Question } from '#documents/lessons/scenario';
import { validate } from '#base/input/validate';
import { withAssumption } from '#documents/migrations/lesson';
import type { Fields } from '#sim/core/fields';
import { likelyName, matchingName } from '../names';
import { normalize } from '../normalize';
import { BULLET } from './blocks';
import t from '#texts/markdown-errors';
import { isPublic } from './private-text';
import { plainText } from './prose';
import { joined } from './spans';
import { jsonOf, readValidLine } from './read-line';
import { errorAt, readingLine, FieldLines, type Line } from './source-lines';
import { unknownName } from './unknown-name';
import { argumentsOf, quoted, spell } from './words';
import { readsBack, writeLine } from './write-line';

const { question: questionSchema } = LESSON_PARTS;
const CORRECTS = /\s+corrects=(\S+)$/;
/** A colon in quotes is part of the answer. */
const CHOICE = /^((?:"(?:[^"\\]|\\.)*"|“[^”]*”|[^:：])*)(?:[:：]([^]*))?$/;
/** A mark, and then only an answer before a colon or the end of the line. */
const ALMOST_CHOICE = /^[-+•·・–—] ?\w+(, ?\w+)*(:|$)/;
const ASSUMES = /\n *assumes *[:：]/i;
const ANSWER_WORDS = [
  ...ERROR_CODES,
  'acknowledged',
  'waiting',
  'pending',
  'done',
  'none',
  'refused',
  'fenced',
  'unknown',
  'unanswered',
  'lost',
];
/** The questions whose answer can be one of those words. */
const OUTCOMES = ['outcome', 'request', 'answer', 'produceResponse', 'error', 'reply'];

/** What a prediction needs of its block. */
interface Fence {
  readonly line: number;
  readonly info: string;
  readonly lines: readonly Line[];
}

/** Throws FileError. */
export function readPrediction(fence: Fence, path: string, lines: FieldLines): Fields {
  lines.add(path, fence.line);
  const json = readingLine(fence.line, () =>
    jsonOf(fence.lines.map(({ text }) => text.trim()).join('')),
  );
  if (json !== null) return json;
  const info = fence.info.replace(/^\S+ */, '');
  const about = readingLine(fence.line, () =>
    readValidLine(questionSchema.entries.about, info.replace(CORRECTS, ''), 'predict'),
  );
  const { ask, choices } = readChoices(fence, about);
  if (choices.length < 2) throw errorAt(fence.line, t().tooFewChoices);
  for (const [at, { line }] of choices.entries()) lines.add(`${path}.choices[${at}]`, line, '');
  const corrects = CORRECTS.exec(info)?.[1];
  return {
    ask,
    ...(corrects !== undefined && { corrects }),
    about,
    choices: choices.map(({ choice }) => choice),
  };
}

/** The question and its choices, which a translation has too. Throws FileError. */
export function readChoices({ line, lines }: Fence, about: Probe) {
  const items: Line[] = [{ text: '', line }];
  // Only a line that begins as the first choice does is another, since a wrapped sentence can begin with “2.” too.
  const first =
    lines.find(({ text }) => BULLET.test(text.trim()) || /^ *1[.)] /.test(text))?.text ?? '';
  const marker = BULLET.test(first.trim()) ? BULLET : /^\d[.)] +/;
  for (const each of lines) {
    const text = each.text.trim();
    const last = items.at(-1) ?? each;
    if (marker.test(text) && each.text.search(/\S/) <= first.search(/\S/) + 1)
      items.push({
        line: each.line,
        text: text.replace(marker, '').replace(/^\[[ xX]\] (?=[^:])/, ''),
      });
    else if (
      ALMOST_CHOICE.test(text.normalize('NFKC')) &&
      each.text.search(/\S/) <= first.search(/\S/)
    )
      throw errorAt(each.line, t().almostChoice);
    else if (text !== '') items.splice(-1, 1, { ...last, text: `${last.text}\n${text}`.trim() });
  }
  const [ask, ...listed] = items;
  if (ask === undefined || ask.text === '') throw errorAt(line, t().noQuestion);
  const choices = listed.map((item) => ({
    line: item.line,
    choice: readingLine(item.line, () => choiceOf(item.text, about)),
  }));
  return { ask: readingLine(line, () => plainText(ask.text)), choices };
}

function choiceOf(item: string, about: Probe): Question['choices'][number] {
  if (item.length > 5_000) throw new InputError('', t().longLine(5_000));
  const [main = '', added] = item.split(ASSUMES);
  const [, before = '', after = ''] = CHOICE.exec(joined(main)) ?? [];
  const answer = before.trim().replace(/ assumes$/i, '');
  const [assumption, given] = answer === before.trim() ? [added ?? '', after] : [after, ''];
  const feedback = withAssumption(plainText(given.trim()), plainText(assumption.trim()));
  return {
    answer: answerOf(answer.replace(/^[`*]+|[`*]+$/g, ''), about),
    ...(feedback !== '' && { feedback }),
  };
}

/** Only the question tells whether `1` is a number, a list of one broker or a record's value. */
function answerOf(text: string, { of }: Probe): ProbeValue {
  const { unnamed, named } = argumentsOf(text);
  if (text === '' || named.length > 0) throw new InputError('', t().noAnswer);
  const words = unnamed.filter(
    (word) => word.isQuoted || !/^(brokers?|and|only|offset|epoch)$/i.test(word.text),
  );
  const isNone = /^(none|nothing|nobody|empty|no (leader|error|records?|response))$/i.test(text);
  if (of === 'values' || of === 'readValues') {
    if (!isNone && words.length > 1 && !/,|，| and /.test(text))
      throw new InputError('', t().noAnswer);
    return isNone ? [] : words.map((word) => word.text);
  }
  const numbers = words.map((word) =>
    !word.isQuoted && /^-?\d{1,15}$/.test(word.text) ? Number(word.text) : word.text,
  );
  const areNumbers = numbers.every((each) => typeof each === 'number');
  if (of === 'isr' || of === 'elr') {
    if (!isNone && !areNumbers) throw new InputError('', t().notBrokers(text.slice(0, 40)));
    return isNone ? [] : (numbers as number[]).toSorted((one, other) => one - other);
  }
  if (text.startsWith('[')) return numbers;
  if (numbers.length === 1 && (areNumbers || words[0]?.isQuoted)) return numbers[0] ?? '';
  const known = isNone ? 'none' : matchingName(text, ANSWER_WORDS);
  if (known !== undefined) return known;
  const isMisspelled = /^[A-Z]+_/.test(text) || likelyName(text, ANSWER_WORDS) !== undefined;
  if (OUTCOMES.includes(of) && isMisspelled) throw unknownName('choice', text, ANSWER_WORDS);
  // A wrong choice may be in the author's own words, but a sentence is feedback that lacks its colon.
  if (unnamed.length <= 3 && [...OUTCOMES, 'recordPartition', 'callback'].includes(of)) return text;
  throw new InputError('', t().noAnswer);
}

export function writePrediction(question: Question): { info: string; lines: readonly string[] } {
  const { ask, about, corrects, choices } = question;
  const info = `predict ${writeLine(questionSchema.entries.about, about)}${corrects === undefined ? '' : ` corrects=${corrects}`}`;
  const texts = [ask, ...choices.map((choice) => choiceLine(choice, about))];
  const fence = {
    info,
    line: 1,
    lines: texts.map((text) => ({ text, line: 1 })),
  } as const;
  const all = [info, ...texts].join(' ');
  const isPlain = !/[^\S ]|[\u0085\u200b\u2060`]/.test(all) && isPublic(all);
  const read = () =>
    validate(
      questionSchema,
      normalize(questionSchema, readPrediction(fence, '', new FieldLines()), ''),
      '',
    );
  return isPlain && readsBack(question, read)
    ? { info, lines: texts }
    : { info: 'predict', lines: [quoted(question)] };
}

function choiceLine({ answer, feedback }: Question['choices'][number], { of }: Probe): string {
  const word = (each: number | string): string =>
    typeof each === 'number' || each === 'none' ? String(each) : spell(each);
  const isList = ['isr', 'elr', 'values', 'readValues'].includes(of);
  const list = typeof answer === 'object' ? answer.map(word).join(', ') : '';
  const start = `- ${typeof answer !== 'object' ? word(answer) : isList ? list || 'none' : `[${list}]`}`;
  return feedback === undefined ? start : `${start}: ${feedback}`;
}
