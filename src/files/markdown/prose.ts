/** A caption is plain text, and a document spells it in Markdown. */
import { Lexer, type Token } from 'marked';
import { InputError } from '#core/model';
import { LESSON_TEXT_MAX } from '#lessons/lesson-limits';
import { startsBlock } from './blocks';
import t from '#texts/markdown-errors';

/** No spelling of a text within the limit is longer, and the time that Markdown's emphasis takes grows with the square. */
const SPELLING_MAX = 10 * LESSON_TEXT_MAX;
const ENTITIES = new Map(Object.entries({ amp: '&', lt: '<', gt: '>', quot: '"', nbsp: ' ' }));
const HAN = '[\\p{Script=Han}\\u3001-\\u303f\\uff00-\\uffef]';
const BREAK_IN_HAN = new RegExp(`(?<=${HAN})\\n(?=${HAN})`, 'gu');

/** Lines as one. Han text has no space where a line ends. */
export function joined(lines: string): string {
  return lines.replace(BREAK_IN_HAN, '').replaceAll('\n', ' ');
}

/** The text without its emphasis, links and pictures. HTML stays as it is written. Throws InputError. */
export function plainText(markdown: string): string {
  const text =
    markdown.length > SPELLING_MAX
      ? markdown
      : textOf(Lexer.lexInline(joined(markdown.replaceAll('\\\n', '\n')).replace(/ {2,}/g, ' ')));
  if (text.length > LESSON_TEXT_MAX) throw new InputError('', t().longText(LESSON_TEXT_MAX));
  return text;
}

/** The Markdown whose plain text this is, on one line. */
export function markdownOf(text: string): string {
  const spellings = [text, text.replace(/[\\*_`<[\]&~]/g, '\\$&')].filter(
    (spelling) =>
      !startsBlock(spelling) &&
      // These would be changed with the document's spaces, be taken for HTML, or end a heading.
      !/^ | $|[^\S ]|[\p{Cc}\u200b\u2060]|(?<!\\)<[a-z/!]|\{\\?[#-]|(^| )#+$|\\$/iu.test(
        spelling,
      ) &&
      plainText(spelling) === text,
  );
  return (
    spellings[0] ?? text.replace(/^\S|[^\p{L}\p{N} ,.“”’]|^ | $|(?<= ) |(?<=www)\./giu, entityOf)
  );
}

function entityOf(character: string): string {
  return `&#${character.codePointAt(0)};`;
}

function textOf(tokens: readonly Token[]): string {
  return tokens
    .map((token) => {
      if (token.type === 'image') return '';
      // A tilde means “about” more often than it strikes out.
      if (token.type === 'del' || token.type === 'html') return token.raw;
      if ('tokens' in token) return textOf(token.tokens);
      if (token.type === 'text') return token.raw.replace(/&(#x?)?(\w{1,7});/g, characterOf);
      return 'text' in token ? String(token.text) : ' ';
    })
    .join('');
}

function characterOf(entity: string, numeric: string | undefined, name: string): string {
  if (numeric === undefined) return ENTITIES.get(name) ?? entity;
  const code = Number(numeric === '#' ? name : `0x${name}`);
  return code <= 0x10ffff ? String.fromCodePoint(code) : entity;
}
