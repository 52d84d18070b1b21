/** A file's text as lines, without what chat programs and word processors add to a document. */
import { number } from '#base/i18n/format';
import {
  LESSON_BYTES_MAX,
  LESSON_LINES_MAX,
  LESSON_MARKDOWN_MAX,
} from '#documents/lessons/lesson-limits';
import t from '#texts/markdown-errors';
import { checkSize } from '../read-file';
import { hasLessonBlock, LINE_BREAK } from './is-markdown';
import { errorAt, type Line } from './source-lines';

/** `text` has only ordinary spaces. Code is shown from `raw`, which is the line as it was typed. */
export interface SourceLine extends Line {
  readonly raw: string;
}

export interface DocumentLines {
  readonly lines: readonly SourceLine[];
  /** The long data URLs, by the short ones that the lines have in their place. */
  readonly dataUrls: ReadonlyMap<string, string>;
}

export const FENCE = /^(?:(?:[-*+]|\d+[.)]) +)?(`{3,}(?!`)|~{3,}(?!~)) ?([^`]*)$/;
export const HEADING = /^(#{2,6}(?!#)|#(?= |$))/;
/** A word processor turns `---` into a dash. */
export const RULE = /^(\\?-{3,}|[—–][—–-]*|\*{3,}|_{3,}|={3,})$/;
const SHORT_URL_MAX = 500;

/** Throws FileError for a text beyond the limits. */
export function documentLines(document: string): DocumentLines {
  checkSize(document.length, LESSON_BYTES_MAX);
  const dataUrls = new Map<string, string>();
  const text = document.replace(/data:[\w/.+-]{1,40};base64,[\w+/=]+/g, (url) => {
    if (url.length <= SHORT_URL_MAX) return url;
    const short = `data:…${dataUrls.size}`;
    dataUrls.set(short, url);
    return short;
  });
  checkSize(text.length, LESSON_MARKDOWN_MAX);
  const typed = text.split(LINE_BREAK);
  if (typed.length > LESSON_LINES_MAX)
    throw errorAt(LESSON_LINES_MAX, t().tooManyLines(number(LESSON_LINES_MAX)));
  const lines = typed.map((raw, index) => ({ raw, text: withPlainSpaces(raw), line: index + 1 }));
  return { lines: insideChatFence(lines), dataUrls };
}

export function trimmed(line: Line | undefined): string {
  return line?.text.trim() ?? '';
}

export function indentOf(line: Line | undefined): number {
  return Math.max(0, line?.text.search(/\S/) ?? 0);
}

/** Whether a line is only the end of a block that this fence began, or that and a comment. */
export function closes(fence: string, line: Line | undefined): boolean {
  return trimmed(line).startsWith(fence) && /^[`~]+ *(<!--|$)/.test(trimmed(line));
}

/** Whether a line separates slides. reveal.js has `--` between vertical ones. */
export function endsSlide(text: string): boolean {
  return RULE.test(text) || text === '--';
}

function withPlainSpaces(line: string): string {
  return line
    .replace(/[\u200b\u2060\ufeff]/g, '')
    .replace(/[\u00a0\u2000-\u200a\u202f\u205f\u3000\f]/g, ' ')
    .replaceAll('\t', '    ');
}

/** A chat program puts the whole document into a code block, and may write around it. */
function insideChatFence(lines: readonly SourceLine[]): readonly SourceLine[] {
  const isFence = (line: Line): boolean => FENCE.test(trimmed(line));
  const textAfter = (start: number) =>
    trimmed(lines.find((line, index) => index > start && trimmed(line) !== ''));
  const [first, last] = [lines.findIndex(isFence), lines.findLastIndex(isFence)];
  const [, fence = '', info] = FENCE.exec(trimmed(lines[first])) ?? [];
  const beginsDocument = RULE.test(textAfter(first)) || HEADING.test(textAfter(first));
  const isMarkdown = /^(markdown|md)$/i.test(info ?? '') || (info === '' && beginsDocument);
  if (!isMarkdown || RULE.test(textAfter(-1))) return lines;
  // A block that ends before any of ours begins is a sample of Markdown.
  const end = lines.findIndex((line, index) => index > first && closes(fence, line));
  const isLesson = lines.slice(first + 1, end).some(({ text }) => hasLessonBlock(text));
  return isLesson && last > first ? lines.slice(first + 1, last) : lines;
}
