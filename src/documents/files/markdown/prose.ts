/** A caption is plain text, and a document spells it in Markdown. */
import { isEqual } from 'es-toolkit';
import { InputError } from '#base/input/input-error';
import { LESSON_TEXT_MAX } from '#documents/lessons/lesson-limits';
import type { Spans } from '#documents/lessons/scenario';
import { plainOf } from '#documents/lessons/slide';
import t from '#texts/markdown-errors';
import { startsBlock } from './blocks';
import { isPublic } from './private-text';
import { hasBrokenPicture, inlineOf } from './spans';

/** The characters that a reader of documents would change. */
export const UNUSUAL = /[^\S \n]|[^\P{Cc}\n]|[\u200b\u2060]/gu;
const MARKS = { strong: '**', emphasis: '*' };

/** Ways to spell a text, from the most readable one on. */
const SPELLINGS: readonly ((text: string) => string)[] = [
  (text) => text,
  (text) => text.replace(/[\\*_`<[\]&~]/g, '\\$&'),
  // With a backslash, `<!--` would be what a word processor makes of a comment.
  (text) =>
    text.replace(/[!-/:-@[-`{-~＜《]/g, (mark) =>
      /[<＜《]/.test(mark) ? entityOf(mark) : `\\${mark}`,
    ),
];

/** The text without its emphasis, links and pictures. HTML stays as it is written. Throws InputError. */
export function plainText(markdown: string): string {
  const text = plainOf(inlineOf(markdown).spans);
  if (text.length > LESSON_TEXT_MAX) throw new InputError('', t().longText(LESSON_TEXT_MAX));
  return text;
}

/** The Markdown whose plain text this is, on one line. */
export function markdownOf(text: string): string {
  return markdownOfSpans(text === '' ? [] : [{ text }]);
}

/** The same for a text in styles. Not every order of styles has a spelling. `fits` rules out those that its place would misread. */
export function markdownOfSpans(
  spans: Spans,
  fits: (line: string) => boolean = () => true,
): string {
  const lines = SPELLINGS.map((spell) => {
    const parts = spans.map(({ text, style }) => {
      if (style === 'code') return text.includes('`') ? `\`\` ${text} \`\`` : `\`${text}\``;
      const mark = style === undefined ? '' : MARKS[style];
      return mark + spell(text) + mark;
    });
    const line = parts.join('').replace(UNUSUAL, entityOf);
    return withoutBlockStart(line.replace(/^ | $|(?<= ) |\n/g, entityOf));
  });
  // A comment or a line of tags is taken out before the line is read.
  const isText = (line: string) =>
    isPublic(line) && !hasBrokenPicture(line, {}) && !/^<[a-z/]/i.test(line) && !startsBlock(line);
  const readsBack = (line: string) =>
    [false, true].every((dropsTags) => isEqual(inlineOf(line, { dropsTags }).spans, spans));
  return lines.find((line) => isText(line) && fits(line) && readsBack(line)) ?? lines.at(-1) ?? '';
}

export function entityOf(character: string): string {
  return `&#${character.codePointAt(0)};`;
}

function withoutBlockStart(line: string): string {
  if (!startsBlock(line)) return line;
  const escaped = line.replace(/^(\d+|takeaway ?)?([-#+=:.)]+)/i, (_, word = '', marks: string) =>
    String(word).concat(marks.replace(/./g, '\\$&')),
  );
  if (/^>(?!.*takeaway)/i.test(line)) return `\\${line}`;
  return startsBlock(escaped) && !/^[*_`~<[]/.test(line)
    ? line.replace(/^\\?(.)/u, (_, first: string) => entityOf(first))
    : escaped;
}
