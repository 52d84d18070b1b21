/**
 * Takes out of a document what is not read as Markdown: what is private, front matter, fences and lines of HTML. CommonMark's
 * rules for these would let a `<div>` or a list swallow a `run` block, and would not find a fence that ends a line.
 */
import t from '#texts/markdown-errors';
import { FENCE, HEADING, indentOf, RULE, trimmed, type SourceLine } from './document-lines';
import { fencedLines, fenceOf } from './fences';
import { hidesSlide, isDeckKey, keysIn } from './foreign-keys';
import { hiddenSelectorsIn } from './hiding';
import { picturesOfTags, TAG } from './html';
import { splitPrivate, type PrivatePart } from './private-text';
import { errorAt, type Line } from './source-lines';

export interface Fence {
  readonly kind: 'fence';
  readonly line: number;
  /** What follows the opening backticks, such as `predict isr`. */
  readonly info: string;
  /** Whether it is a block such as `run`, which an author types and nobody is shown. */
  readonly isOwn: boolean;
  readonly indent: number;
  readonly lines: readonly SourceLine[];
}

/** `markup` is left out, and its text is what a notice calls it. A `foreignNote` tells the notice where a text has become a comment. */
export type Verbatim =
  | Fence
  | PrivatePart
  | { readonly kind: 'foreignNote'; readonly line: number }
  | ({ readonly kind: 'markup'; readonly hidesSlide?: boolean } & Line)
  | { readonly kind: 'slideSettings'; readonly line: number; readonly lines: readonly Line[] };

const TAGS = new RegExp(`^(?:${TAG.source} *)+$`, 'i');
/** Slidev's slots and imported snippets. */
const SLIDEV_LINE = /^(::[\w-]+::$|<<< )/;
const TAG_LINES_MAX = 20;
const TAGS_LENGTH_MAX = 2_000;

/** `prose` has the other lines, and an empty line for each that was taken out. Throws FileError for a block that never ends. */
export function splitVerbatim(document: readonly SourceLine[]) {
  const { lines, parts: privateParts } = splitPrivate(document);
  const parts: Verbatim[] = [];
  const unclosed = new Set<string>();
  let frontMatter: readonly Line[] = [];
  /** The line of the rule that begins the front matter. */
  let headLine: number | null = null;
  /** Notion writes the page's title above everything else. */
  let above: 'nothing' | 'title' | 'more' = 'nothing';

  function setText(at: number, text: string): void {
    const old = lines[at];
    if (old !== undefined) lines[at] = { ...old, text };
  }

  function blank(from: number, to: number): void {
    for (let at = from; at <= to; at += 1) setText(at, '');
  }

  /** Cuts from the start of a line to the end of a closing mark, and returns what was between them. Null if the mark never comes. */
  function cut(at: number, mark: string): string | null {
    if (unclosed.has(mark)) return null;
    const inside = [lines[at]?.text ?? ''];
    while (inside.at(-1)?.includes(mark) === false && at + inside.length < lines.length)
      inside.push(lines[at + inside.length]?.text ?? '');
    const text = inside.join('\n');
    const end = text.indexOf(mark);
    if (end === -1) {
      unclosed.add(mark);
      return null;
    }
    blank(at, at + inside.length - 1);
    setText(at, text.slice(end + mark.length));
    return text.slice(0, end);
  }

  function takeHtml(at: number, line: number): void {
    const element = /^<(style|script)[ >]/.exec(trimmed(lines[at]))?.[1];
    const inside = element === undefined ? null : cut(at, `</${element}>`);
    if (inside !== null) {
      // In Marp, a slide is a `section`, and a scoped style applies to its own slide only.
      const isHiding = /^ *<style scoped/.test(inside) && hiddenSelectorsIn(inside).has('section');
      parts.push({ kind: 'markup', line, text: `<${element}>`, hidesSlide: isHiding });
    }
    const tags = tagLines(lines, at);
    if (tags.length === 0) return;
    const text = tags.join(' ');
    const name = /^<\/?(?!img\b)([\w.-]+)/.exec(text)?.[1];
    blank(at, at + tags.length - 1);
    setText(at, picturesOfTags(text));
    if (!text.startsWith('<img'))
      parts.push({ kind: 'markup', line, text: name === undefined ? text : `<${name}>` });
  }

  for (const [at, { line }] of document.entries()) {
    const text = trimmed(lines[at]);
    if (text === '') continue;
    const fence = fenceOf(text);
    const end = RULE.test(text) ? endOfSettings(lines, at, above === 'nothing') : null;
    if (fence !== null) {
      const { marks, info, isOwn } = fence;
      const { inside, last } = fencedLines(lines, at, fence);
      const indent = lines[at]?.text.indexOf(marks) ?? 0;
      parts.push({ kind: 'fence', line, info, isOwn, indent, lines: inside });
      blank(at, last);
    } else if (end !== null) {
      const inside = lines.slice(at + 1, end);
      const isHead =
        above === 'nothing' ||
        (above === 'title' &&
          !hidesSlide(inside) &&
          !keysIn(inside).some(({ text: key }) => isDeckKey(key)));
      if (isHead) [frontMatter, headLine] = [inside, line];
      else if (/^[a-z_]/.test(trimmed(inside[0])))
        parts.push({ kind: 'slideSettings', line, lines: inside });
      else continue;
      blank(at, end);
    } else {
      takeHtml(at, line);
      if (trimmed(lines[at]) === '') continue;
    }
    above = above === 'nothing' && HEADING.test(text) ? 'title' : 'more';
  }
  return { frontMatter, headLine, parts: [...parts, ...privateParts], prose: lines };
}

/** The index of the line that ends the settings below a rule. Null if it is only a rule. */
function endOfSettings(lines: readonly Line[], rule: number, isLeading: boolean): number | null {
  const indent = indentOf(lines[rule]);
  let hasKey = false;
  for (let at = rule + 1; at < lines.length; at += 1) {
    const text = trimmed(lines[at]);
    if (text === '' || (hasKey && indentOf(lines[at]) > indent + 1 && !RULE.test(text))) continue;
    if (RULE.test(text) || text === '...') return hasKey || isLeading ? at : null;
    if (FENCE.test(text)) break;
    if (/^[\w.\\-]+ *[:=：]/.test(text)) hasKey = true;
    else if (!isLeading && !/^(# |[-*] )/.test(text)) break;
  }
  if (isLeading && hasKey) throw errorAt(lines[rule]?.line ?? 1, t().openFrontMatter);
  return null;
}

/** The lines from this one on that have only tags: one, or those of a tag with many attributes. */
function tagLines(lines: readonly Line[], at: number): readonly string[] {
  const first = trimmed(lines[at]);
  if (SLIDEV_LINE.test(first)) return [first];
  if (!/^<\/?[a-z]/i.test(first)) return [];
  const next = lines.slice(at, at + TAG_LINES_MAX).map(trimmed);
  const own = next.slice(0, next.findIndex((text) => text.endsWith('>')) + 1);
  const text = own.join(' ');
  const isTags = text.length <= TAGS_LENGTH_MAX && TAGS.test(text);
  return isTags && !own.some((each) => FENCE.test(each)) ? own : [];
}
