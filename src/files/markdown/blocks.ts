/**
 * Divides a document into its blocks. It goes line by line, because it accepts more than CommonMark does: what chat
 * programs and word processors make of a document must mean the same.
 */
import { number } from '#i18n/format';
import { LESSON_LINES_MAX } from '#lessons/lesson-limits';
import t from '#texts/markdown-errors';
import { errorAt, type Line } from './source-lines';

export interface Fence {
  readonly kind: 'fence';
  readonly line: number;
  /** What follows the opening backticks, such as `predict isr`. */
  readonly info: string;
  readonly lines: readonly Line[];
}

export type Block =
  | Fence
  | ({ readonly kind: 'heading'; readonly depth: number } & Line)
  | ({ readonly kind: 'paragraph' | 'takeaway' } & Line);

const FENCE = /^(`{3,}|~{3,}) ?([^`]*)$/;
const HEADING = /^(#{2,6}(?!#)|#(?= |$))(.*)$/;
/** A word processor turns `---` into a dash. */
const RULE = /^(\\?-{3,}|[—–][—–-]*|\*{3,}|_{3,}|={3,})$/;
const TAKEAWAY = /^([*_]{0,3})takeaway(?:(\1) ?[:：]| ?[:：](\1)?)/i;
export const BULLET = /^\\?[-*+•\u25e6\u25aa–—](?: +|$)/;
/** A line of the front matter, which no caption is likely to have. */
const SETTING = /^(title: .*|(brokers|kafka|base|model|[a-z]+(\.[a-z]+)+) ?[:=] ?[\w./]*\w)$/;

/** Whether a line of a caption would be read as something else. */
export function startsBlock(text: string): boolean {
  return [FENCE, HEADING, RULE, TAKEAWAY, BULLET, SETTING, /^>/].some((start) => start.test(text));
}

/** Throws FileError for a block that never ends, and for text that its author cannot mean as a caption. */
export function blocksOf(document: string): { frontMatter: readonly Line[]; blocks: Block[] } {
  const lines = insideChatFence(linesOf(document));
  if (lines.length > LESSON_LINES_MAX)
    throw errorAt(LESSON_LINES_MAX, t().tooManyLines(number(LESSON_LINES_MAX)));
  const blocks: Block[] = [];
  let frontMatter: readonly Line[] | null = null;
  let isInParagraph = false;
  for (let at = 0; at < lines.length; at += 1) {
    const { line } = lines[at] ?? { line: 0 };
    const text = trimmed(lines[at]);
    const last = isInParagraph ? blocks.at(-1) : undefined;
    isInParagraph = false;
    const [, fence, info = ''] = FENCE.exec(text) ?? [];
    const [, hashes, name = ''] = HEADING.exec(text) ?? [];
    // Notion writes the page's title above everything else.
    const isAtTop = blocks.length <= 1 && blocks.every(({ kind }) => kind === 'heading');
    if (fence !== undefined) {
      const end = endOfFence(lines, at, fence);
      const inside = lines.slice(at + 1, end);
      const tail = trimmed(lines[end]).replace(/(?<![`~])[`~]+$/, '');
      if (tail !== '') inside.push({ text: tail, line: line + end - at });
      blocks.push({ kind: 'fence', line, info: info.trim(), lines: inside });
      at = end;
    } else if (hashes !== undefined) {
      blocks.push({ kind: 'heading', depth: hashes.length, line, text: withoutHashes(name) });
    } else if (RULE.test(text) && isAtTop && frontMatter === null && hasSettings(lines, at)) {
      const end = lines.findIndex((each, index) => index > at && endsFrontMatter(trimmed(each)));
      if (end === -1 || FENCE.test(trimmed(lines[end]))) throw errorAt(line, t().openFrontMatter);
      frontMatter = lines.slice(at + 1, end);
      at = end;
    } else if (RULE.test(text)) {
      if (last?.kind === 'paragraph' && last.line === line - 1 && /^[-=]/.test(text))
        blocks.splice(-1, 1, { ...last, kind: 'heading', depth: text.startsWith('=') ? 1 : 2 });
    } else {
      isInParagraph = addText(blocks, last, { text, line });
    }
  }
  checkComments(blocks);
  return { frontMatter: frontMatter ?? [], blocks };
}

/** GitHub hides a step in an HTML comment, so its author would not expect it to run. */
function checkComments(blocks: readonly Block[]): void {
  let openLine: number | null = null;
  let hidesStep = false;
  for (const block of blocks) {
    if (block.kind === 'fence') hidesStep = openLine !== null;
    else if (block.text.startsWith('<!--') && !block.text.includes('-->')) openLine = block.line;
    else if (block.text.includes('-->')) {
      if (openLine !== null && hidesStep) throw errorAt(openLine, t().htmlComment);
      openLine = null;
    }
  }
}

/** Adds a line to the open paragraph or takeaway, or begins one. Returns whether the next line continues it. */
function addText(blocks: Block[], open: Block | undefined, { text, line }: Line): boolean {
  const bare = text.replace(/^(\\?> *)+/, '');
  // A takeaway may begin below its word, and go on for as long as its quotation does.
  if (bare === '') return open?.kind === 'takeaway' && (open.text === '' || text !== '');
  if (SETTING.test(bare)) throw errorAt(line, t().settingInCaption);
  const [word, emphasis = '', before, after] = TAKEAWAY.exec(bare) ?? [];
  if (word !== undefined) {
    // Emphasis that goes on past the word ends later in the text.
    const opening = (before ?? after) === undefined ? emphasis : '';
    blocks.push({ kind: 'takeaway', line, text: opening + bare.slice(word.length).trim() });
  } else if (open === undefined || open.kind === 'fence') {
    blocks.push({ kind: 'paragraph', line, text: bare.replace(BULLET, '• ') });
  } else {
    blocks.splice(-1, 1, { ...open, text: `${open.text}\n${bare.replace(BULLET, '• ')}`.trim() });
  }
  return true;
}

function trimmed(line: Line | undefined): string {
  return line?.text.trim() ?? '';
}

function linesOf(document: string): readonly Line[] {
  return document
    .replace(/[\u200b\u2060\ufeff]/g, '')
    .replace(/[\u00a0\u2000-\u200a\u202f\u205f\u3000\f]/g, ' ')
    .replaceAll('\t', '    ')
    .split(/\r\n?|[\n\u0085\u2028\u2029]/)
    .map((text, index) => ({ text, line: index + 1 }));
}

/** A chat program puts the whole document into a code block, and may write around it. */
function insideChatFence(lines: readonly Line[]): readonly Line[] {
  const isFence = (line: Line): boolean => FENCE.test(trimmed(line));
  const [first, last] = [lines.findIndex(isFence), lines.findLastIndex(isFence)];
  const info = FENCE.exec(trimmed(lines[first]))?.[2];
  const inside = trimmed(lines.find((line, index) => index > first && trimmed(line) !== ''));
  const beginsDocument = RULE.test(inside) || HEADING.test(inside);
  const isWrapped = /^(markdown|md)$/i.test(info ?? '') || (info === '' && beginsDocument);
  return isWrapped && last > first ? lines.slice(first + 1, last) : lines;
}

function withoutHashes(heading: string): string {
  return heading.replace(/ #{1,6}$/, '').trim();
}

function hasSettings(lines: readonly Line[], rule: number): boolean {
  const next = lines.find((line, index) => index > rule && trimmed(line) !== '');
  return /^(# |[\w.\\-]+ *[:=：])/.test(trimmed(next));
}

function endsFrontMatter(text: string): boolean {
  return RULE.test(text) || text === '...' || FENCE.test(text);
}

/** The index of the line that closes a fence, which in a chat message may also be the block's last line. */
function endOfFence(lines: readonly Line[], start: number, fence: string): number {
  for (let at = start + 1; at < lines.length; at += 1) {
    const text = trimmed(lines[at]);
    if (text.endsWith(fence)) return at;
    if (text.startsWith(fence)) break;
  }
  throw errorAt(lines[start]?.line ?? 1, t().openFence(fence.slice(0, 20)));
}
