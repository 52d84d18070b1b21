/**
 * Divides a document into its blocks, which marked finds. Each line is repaired first, because what chat programs and
 * word processors make of a document must mean the same.
 */
import { Lexer, Tokenizer, type Links, type MarkedToken, type Tokens } from 'marked';
import { LIST_DEPTH_MAX } from '#documents/lessons/lesson-limits';
import { FENCE, HEADING, indentOf, RULE, trimmed, type SourceLine } from './document-lines';
import { directivesIn, hidesSlide, isDeckKey, keysIn } from './foreign-keys';
import { withForeignNotes } from './foreign-notes';
import type { Line } from './source-lines';
import { splitVerbatim, type Verbatim } from './verbatim';

interface Item {
  readonly text: string;
  readonly depth: number;
  readonly number: number | null;
}

/** Texts are Markdown. A takeaway's `text` lacks the word that introduces it, and its `whole` has it. */
export type Block =
  | Verbatim
  | ({ readonly kind: 'heading'; readonly depth: number } & Line)
  | ({ readonly kind: 'paragraph' | 'quote' | 'subheading' } & Line)
  | ({ readonly kind: 'takeaway'; readonly whole: string } & Line)
  | { readonly kind: 'rule'; readonly line: number }
  | { readonly kind: 'list'; readonly line: number; readonly items: readonly Item[] }
  | { readonly kind: 'table'; readonly line: number; readonly rows: readonly string[][] };

/** Ends a heading that begins no step. */
export const SUBHEADING = '{.subheading}';
const TAKEAWAY = /^([*_]{0,3})takeaway(?:(\1) ?[:：]| ?[:：](\1)?)/i;
export const BULLET = /^\\?[-*+•\u25e6\u25aa–—](?: +|$)/;
const ITEM = /^(?:([-*+•\u25e6\u25aa–—])|\d{1,9}[.)])(?: +|$)/;
const QUOTE = /^(?:> *)+/;
/** Word processors escape the mark of a takeaway's quotation. */
const ESCAPED_QUOTE = /^\\(?=>[ *_]*takeaway)/i;
const SPACED_RULE = /^([-*_])( *\1){2,}$/;
/** A bound on the indent bounds the nesting, and so the time that marked takes. */
const INDENT_MAX = 4 * LIST_DEPTH_MAX;

/** verbatim.ts has taken out the HTML and the fences, and indented text is no code. */
class ProseTokenizer extends Tokenizer {
  override html = () => undefined;
  override fences = () => undefined;
  override code = () => undefined;
}

/** Whether a line of a caption would be read as something else. */
export function startsBlock(text: string): boolean {
  const starts = [
    FENCE,
    HEADING,
    RULE,
    SPACED_RULE,
    TAKEAWAY,
    ITEM,
    QUOTE,
    ESCAPED_QUOTE,
    /^([- ]+$|::|<<<|#[^\s\d]|\[.*\]:)/,
  ];
  return starts.some((start) => start.test(text));
}

/** `definitions` has the data URLs by their labels. Throws FileError for a block that never ends. */
export function blocksOf(lines: readonly SourceLine[]) {
  const { frontMatter, parts, prose } = withForeignNotes(splitVerbatim(lines));
  // Settings that only hide a slide make no deck of a lesson whose first steps no rule separates.
  const firstRule = Math.min(
    prose.find((line) => RULE.test(trimmed(line)))?.line ?? Infinity,
    parts.find(({ kind }) => kind === 'slideSettings')?.line ?? Infinity,
  );
  const beginsAsLesson =
    parts.some((part) => part.kind === 'fence' && part.isOwn && part.line < firstRule) ||
    prose.filter((line) => line.line < firstRule && trimmed(line).startsWith('## ')).length > 1;
  const isDeck =
    keysIn(frontMatter).some(({ text }) => isDeckKey(text)) ||
    parts.some(
      (part) =>
        (part.kind === 'slideSettings' && !(beginsAsLesson && hidesSlide(part.lines))) ||
        (part.kind === 'comment' && directivesIn(part.text)?.some(isDeckKey)),
    );
  const links: Links = Object.create(null) as Links;
  const definitions = new Map<string, string>();
  const found: Block[] = [];
  const breaks = new Set(parts.filter((part) => 'lines' in part).map(({ line }) => line));
  for (const passage of passagesOf(prose, breaks, isDeck)) {
    let line = passage[0]?.line ?? 1;
    const lexer = new Lexer({ gfm: true, tokenizer: new ProseTokenizer() });
    for (const token of lexer.blockTokens(repaired(passage), []) as MarkedToken[]) {
      if (token.type === 'def') {
        // A picture is known by its label, so that a path and a reference name it alike.
        const label = /\[(.*?)\]:/s.exec(token.raw)?.[1] ?? token.tag;
        const isData = token.href.startsWith('data:');
        if (isData && !definitions.has(label)) definitions.set(label, token.href);
        links[token.tag] ??= { href: isData ? label : token.href };
      } else add(found, blockOf(token, line));
      line += token.raw.split('\n').length - 1;
    }
  }
  const blocks = [...found, ...parts].sort((one, other) => one.line - other.line);
  return { frontMatter, blocks, isDeck, links, definitions };
}

/** The lines in the pieces that are lexed apart. A fence, a rule and a takeaway end whatever is above them. */
function passagesOf(lines: readonly Line[], breaks: ReadonlySet<number>, isDeck: boolean) {
  const passages: Line[][] = [[]];
  for (const [at, each] of lines.entries()) {
    const text = trimmed(each).replace(ESCAPED_QUOTE, '');
    const underlines = (isDeck ? /^=/ : /^[-=]/).test(text) && trimmed(lines[at - 1]) !== '';
    const isRule = RULE.test(text) && !underlines;
    const isTakeaway = TAKEAWAY.test(text.replace(QUOTE, ''));
    if (isRule || isTakeaway || breaks.has(each.line)) passages.push([]);
    passages.at(-1)?.push(isRule || isTakeaway ? { ...each, text: isRule ? '***' : text } : each);
  }
  return passages;
}

/** Only a list keeps its indents, and only one mark at the start of a line begins a block. */
function repaired(lines: readonly Line[]): string {
  let listIndent: number | null = null;
  const texts = lines.map((line) => {
    const text = trimmed(line);
    if (text === '') return text;
    const [marker, bullet] = SPACED_RULE.test(text) ? [] : (ITEM.exec(text) ?? []);
    if (marker !== undefined) listIndent = Math.min(listIndent ?? Infinity, indentOf(line));
    else if (indentOf(line) <= (listIndent ?? 0) || HEADING.test(text)) listIndent = null;
    const indent = ' '.repeat(
      Math.min(INDENT_MAX, indentOf(line) - (listIndent ?? indentOf(line))),
    );
    if (marker !== undefined) {
      const start = bullet === undefined ? marker.trim() : /[-*+]/.test(bullet) ? bullet : '-';
      return `${indent}${start} ${asText(text.slice(marker.length))}`;
    }
    if (QUOTE.test(text))
      return `${indent}> ${asText(text.replace(QUOTE, '').replace(BULLET, '• '))}`;
    return indent + text.replace(/^#{2,6}(?=[^# ])/, '$& ');
  });
  return texts.join('\n');
}

function asText(text: string): string {
  return text.replace(/^(?=>|[-*+](?: |$))|(?<=^\d{1,9})(?=[.)](?: |$))/, '\\');
}

function blockOf(token: MarkedToken, line: number): Block | null {
  if (token.type === 'hr') return { kind: 'rule', line };
  if (token.type === 'list') return { kind: 'list', line, items: itemsOf(token, 0) };
  if (token.type === 'table') {
    const rows = [token.header, ...token.rows].map((row) => row.map(({ text }) => text));
    return { kind: 'table', line, rows };
  }
  if (!('text' in token) || RULE.test(token.text)) return null;
  if (token.type === 'heading' && token.text.endsWith(SUBHEADING))
    return { kind: 'subheading', line, text: token.text.slice(0, -SUBHEADING.length) };
  // A rule below a paragraph of several lines is not meant to make a heading.
  if (token.type === 'heading' && !token.text.includes('\n'))
    return { kind: 'heading', line, depth: token.depth, text: token.text };
  const isQuote = token.type === 'blockquote';
  // GitHub's alerts begin with a mark such as [!NOTE].
  const text = (isQuote ? token.text.replace(/^\[![A-Z]+\]/, '') : token.text)
    .replace(/\n+/g, '\n')
    .trim();
  const [word, emphasis = '', before, after] = TAKEAWAY.exec(text) ?? [];
  if (word === undefined) return { kind: isQuote ? 'quote' : 'paragraph', line, text };
  // Emphasis that goes on past the word ends later in the text.
  const opening = (before ?? after) === undefined ? emphasis : '';
  return { kind: 'takeaway', line, text: opening + text.slice(word.length).trim(), whole: text };
}

/** A takeaway may begin below its word. */
function add(blocks: Block[], block: Block | null): void {
  const last = blocks.at(-1);
  if (block === null) return;
  const isText = block.kind === 'paragraph' || block.kind === 'quote';
  if (isText && last?.kind === 'takeaway' && last.text === '')
    blocks.splice(-1, 1, { ...last, text: block.text, whole: `${last.whole}\n${block.text}` });
  else blocks.push(block);
}

function itemsOf({ items, ordered, start }: Tokens.List, depth: number): readonly Item[] {
  return items.flatMap(({ tokens, task, checked }, at) => {
    const own = tokens as MarkedToken[];
    const texts = own.flatMap((token) => ('text' in token ? token.text : []));
    const box = task ? (checked ? '✓ ' : '○ ') : '';
    const text = box + texts.join('\n').replace(/^\[[ xX]\] /, '');
    const below = Math.min(depth + 1, LIST_DEPTH_MAX);
    return [
      { text, depth, number: ordered ? Number(start) + at : null },
      ...own.flatMap((token) => (token.type === 'list' ? itemsOf(token, below) : [])),
    ];
  });
}
