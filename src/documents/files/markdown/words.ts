/** The words of a line such as `produce a "b c" acks=1`, before any schema gives them a meaning. */
import { InputError } from '#base/input/input-error';
import t from '#texts/markdown-errors';
import { isPublic } from './private-text';

export interface Word {
  readonly text: string;
  /** A quoted word is always a text: never a number, `none` or a name. */
  readonly isQuoted: boolean;
}

/** What follows `=`, or what stands for a field without its name. */
export interface Items {
  readonly words: readonly Word[];
  readonly hasBrackets: boolean;
}

export interface Named extends Items {
  /** The parts of a name such as `logEndOffset.2`. */
  readonly path: readonly string[];
}

/** Reading a field takes its words out of these lists. */
export interface Arguments {
  readonly unnamed: Word[];
  named: readonly Named[];
}

const QUOTED = /"(?:[^"\\]|\\.)*"|'[^']*'|[“„][^“”]*[”“"]|‘[^’]*’/.source;
const BARE = /[^\s=,，"“”„[\]{}'‘][^\s=,，"“”„[\]{}]*/.source;
/** Parts that touch are one word, as in `requests."send b"`. */
const TOKEN = new RegExp(`\\s+|(?:#|//)(?:\\s.*|$)|==?|[,，[\\]{}]|(?:${QUOTED}|${BARE})+|.`, 'gu');
const PART = new RegExp(`${QUOTED}|${BARE}`, 'gu');
/** Longer than the longest batch of records that a command may have. */
const LINE_MAX = 100_000;

/** Throws InputError. */
export function argumentsOf(line: string): Arguments {
  if (line.length > LINE_MAX) throw new InputError('', t().longLine(LINE_MAX));
  const tokens = (line.match(TOKEN) ?? []).filter((token) => !/^(\s|(#|\/\/)(\s|$))/.test(token));
  if (tokens.some((token) => /^[^"'“„‘]*;$/.test(token))) throw new InputError('', t().semicolon);
  if (tokens.some((token) => token.startsWith('#'))) throw new InputError('', t().hashInWord);
  const unnamed: Word[] = [];
  const named: Named[] = [];
  const isName = (at: number): boolean => tokens[at + 1]?.startsWith('=') === true;
  for (let at = 0; at < tokens.length; at += 1) {
    const token = tokens[at] ?? '';
    if (!isName(at)) {
      if (!isPunctuation(token)) unnamed.push(wordOf(token));
      continue;
    }
    const from = at + 2;
    const hasBrackets = ['[', '{'].includes(tokens[from] ?? '');
    at = from;
    if (hasBrackets) while (at < tokens.length && ![']', '}'].includes(tokens[at] ?? '')) at += 1;
    else while (isComma(tokens[at + 1]) && at + 2 < tokens.length && !isName(at + 2)) at += 2;
    if (at >= tokens.length || isName(from)) throw new InputError('', t().noValue(token));
    const words = tokens.slice(from, at + 1).filter((each) => !isPunctuation(each));
    named.push({ path: pathOf(token), words: words.map(wordOf), hasBrackets });
  }
  return { unnamed, named };
}

/** A text as a word, in quotes if it needs them or would be read as a number or as `none`. */
export function spell(text: string, isKey = false): string {
  const isBare = /^[\p{L}\d_][\p{L}\d_./:@+-]*$/u.test(text);
  const isSpecial = isKey ? text.includes('.') : /^(none|null|true|false|-?\d+)$/i.test(text);
  return isBare && !isSpecial ? text : quoted(text);
}

/** JSON on one line, without the characters that a reader of documents would change. */
export function quoted(value: unknown): string {
  const escaped = (character: string) =>
    `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`;
  const json = JSON.stringify(value).replace(/[^\S ]|[\u0085\u200b\u2060`]/g, escaped);
  return isPublic(json) ? json : json.replace(/[<＜《~]/g, escaped);
}

/** The words of a text in lower case, without any of its punctuation. */
export function wordsIn(text: string): readonly string[] {
  return (
    text
      .slice(0, 200)
      .normalize('NFKC')
      .toLowerCase()
      .match(/[\p{L}\p{N}]+/gu) ?? []
  );
}

function isComma(token: string | undefined): boolean {
  return token === ',' || token === '，';
}

function isPunctuation(token: string): boolean {
  return /^[,，[\]{}]$/.test(token);
}

function wordOf(token: string): Word {
  const parts = token.match(PART)?.map(partOf);
  if (parts === undefined) throw new InputError('', /^=/.test(token) ? t().noName : t().openQuote);
  return {
    text: parts.map(({ text }) => text).join(''),
    isQuoted: parts.some(({ isQuoted }) => isQuoted),
  };
}

function pathOf(token: string): readonly string[] {
  return (token.match(PART) ?? [])
    .map(partOf)
    .flatMap(({ text, isQuoted }) => (isQuoted ? text : text.split('.').filter(Boolean)));
}

function partOf(part: string): Word {
  if (!/^["'“„‘]/.test(part)) return { text: part, isQuoted: false };
  try {
    return { text: JSON.parse(part) as string, isQuoted: true };
  } catch {
    return { text: part.slice(1, -1), isQuoted: true };
  }
}
