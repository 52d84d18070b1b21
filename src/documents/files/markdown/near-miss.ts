/**
 * One rule keeps a slip of the hand from becoming a caption, a piece of code or a record: free text must not spell our syntax
 * once its punctuation is ignored. Whoever means the text puts it in quotes or in backticks.
 */
import t from '#texts/markdown-errors';
import type { FileError } from '../file-error';
import type { Block } from './blocks';
import { readCommand } from './commands';
import { HEADING, trimmed } from './document-lines';
import { isCode, nameOf, TYPED_BLOCKS } from './fence-names';
import { SLIDE_CLASSES } from './heading';
import { errorAt, type Line } from './source-lines';
import { hasBrokenPicture, type InlineOptions } from './spans';
import { isNearMiss, unknownName } from './unknown-name';
import type { Fence } from './verbatim';
import { wordsIn } from './words';
import { readsBack } from './write-line';

/** The languages that are one letter away from a block of ours. */
const LANGUAGES = ['ron', 'tty'];
/** The languages with which an author shows commands instead of running them. */
const PLAIN_TEXT = /^(text|txt|plain|plaintext)$/;
/** Marks that are Markdown of their own, as in `**Run**`. */
const EMPHASIS = /^[*_]+ *$/;
const MARKS = /^[^\p{L}\p{N}]*/u;
/** Slidev's setting, outside a slide's front matter. */
const HIDING_LINE = /^(hide|disabled): *true$/m;
/** Lines of a paragraph that are looked at. */
const LINES_MAX = 100;

/** An error for each block that is more likely a mistyped piece of our syntax. */
export function nearMissesIn(
  blocks: readonly Block[],
  lines: readonly Line[],
  options: InlineOptions,
): readonly FileError[] {
  const endMarks = new Set(
    lines
      .map(trimmed)
      .flatMap((text) => (/^[^\p{L}\p{N}]+$/u.test(text) ? text.normalize('NFKC') : [])),
  );
  return blocks.flatMap((block) => {
    if (block.kind === 'fence' && isCode(block)) return inCode(block) ?? [];
    const texts = textsOf(block);
    if (texts.some((text) => hasBrokenPicture(text, options)))
      return errorAt(block.line, t().almostPicture);
    if (block.kind !== 'list' && texts.some((text) => HIDING_LINE.test(text)))
      return errorAt(block.line, t().almostHidden);
    if (block.kind === 'heading') return inHeading(block) ?? [];
    if (block.kind === 'list' && block.items.every(({ text }) => isStrayCommand(text)))
      return errorAt(block.line, t().commandInCaption);
    return block.kind === 'paragraph' || block.kind === 'quote'
      ? (inParagraph(block, endMarks) ?? [])
      : [];
  });
}

/** The Markdown that a block shows. */
function textsOf(block: Block): readonly string[] {
  if (block.kind === 'list') return block.items.map(({ text }) => text);
  if (block.kind === 'table') return block.rows.flat();
  return 'text' in block && block.kind !== 'comment' && block.kind !== 'markup' ? [block.text] : [];
}

/** `endMarks` are the document's lines without words, of which one may be meant to end a block. */
function inParagraph(block: Line, endMarks: ReadonlySet<string>): FileError | null {
  const lines = block.text.split('\n', LINES_MAX);
  for (const [at, text] of lines.entries()) {
    const line = block.line + at;
    const [marks = ''] = MARKS.exec(text.normalize('NFKC')) ?? [];
    const [name = '', ...others] = wordsIn(text);
    const isEnded = endMarks.has(marks.trimEnd());
    const isBlock =
      (isEnded ? isNearMiss(name, TYPED_BLOCKS) : TYPED_BLOCKS.includes(name)) &&
      !EMPHASIS.test(marks) &&
      (isCommand(lines[at + 1] ?? '') ||
        isEnded ||
        (marks.trim().length > 1 && others.length === 0 && /\p{L}$/u.test(text)));
    if (isBlock) return errorAt(line, t().almostBlock(name));
    // “#1” and “#kafka” also begin sentences.
    const isHeading = text.startsWith('#')
      ? lines.length === 1 && /^#\p{L}.*[^.!?。]$/u.test(text)
      : HEADING.test(marks);
    if (isHeading) return errorAt(line, t().almostHeading);
    const beginsSentence = !/[\p{L}\p{N},]$/u.test(lines[at - 1] ?? '');
    if (beginsSentence && isStrayCommand(text)) return errorAt(line, t().commandInCaption);
  }
  return null;
}

function inCode(fence: Fence): FileError | null {
  const name = nameOf(fence);
  const [word = ''] = wordsIn(name);
  if (!LANGUAGES.includes(name) && word !== '' && isNearMiss(word, TYPED_BLOCKS))
    return errorAt(fence.line, unknownName('block', name, TYPED_BLOCKS).reason);
  const [first = '', ...others] = fence.lines.map(trimmed).filter(Boolean);
  const [named = ''] = first.split(' ');
  if (name === '' && TYPED_BLOCKS.includes(named) && /^\w+( \w+){0,2}$/.test(first))
    return errorAt(fence.line, t().almostBlock(named));
  const isRun = isCommand(first) && others.every(isCommand);
  return isRun && !PLAIN_TEXT.test(name) ? errorAt(fence.line, t().unnamedBlock) : null;
}

/** A kind of slide that is not spelled as one would be dropped, or shown as a part of the heading. */
function inHeading({ text, line }: Line): FileError | null {
  const [, open, inside = ''] = /([{｛])([^{｛]*)[}｝]$/.exec(text.slice(-200)) ?? [];
  if (open === '｛' && /^[#＃.。]/.test(inside)) return errorAt(line, t().almostAttributes);
  const isWrong = inside
    .split(' ')
    .filter((part) => !/^\\?#/.test(part) && !SLIDE_CLASSES.includes(part))
    .some((part) => isNearMiss(wordsIn(part).join(''), SLIDE_CLASSES));
  const hasOthers = !/^\\?[#.]/.test(inside) && inside.includes(' ');
  return isWrong && !hasOthers ? errorAt(line, t().almostAttributes) : null;
}

/** “read” and “produce more records” are commands too, but are more likely the words of a caption. */
function isStrayCommand(text: string): boolean {
  return (
    /\d|=|^wait until|^produce \S$/.test(text) && /^[a-z].*[\w"]$/.test(text) && isCommand(text)
  );
}

function isCommand(line: string): boolean {
  return !line.startsWith('{') && readsBack(true, () => 'type' in readCommand(line, 'kafka'));
}
