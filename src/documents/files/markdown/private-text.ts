/**
 * Takes comments and hidden elements out of a document before anything else reads it, so that no later reader can take them
 * for a caption, a question or a record. Only code keeps them, because the audience is meant to see it.
 */
import t from '#texts/markdown-errors';
import { FileError } from '../file-error';
import { HEADING, type SourceLine } from './document-lines';
import { fencedLines, fenceOf } from './fences';
import { hiddenSelectorsIn, privacyOf } from './hiding';
import { TAG } from './html';
import { errorAt, type Line } from './source-lines';

/** A `hidden` part has no text, since nothing may use it. `isInBlock` is set for a comment in a block such as `run`. */
export type PrivatePart =
  | ({ readonly kind: 'comment'; readonly isInBlock?: boolean } & Line)
  | { readonly kind: 'hidden'; readonly line: number };

const DASH = '[-–—－]';
/** What can begin something private, keep that from beginning, or end a line. */
const MARK = new RegExp(
  [
    '(?<comment><!--)',
    // What a keyboard or a word processor makes of the start of a comment.
    `(?<almost>\\\\<\\\\!--|[<＜《] ?[!！] ?${DASH}|<[!！] |<${DASH}+ [^<\\n]*\\p{L} ${DASH}+> *$)`,
    `<(?<element>[a-z][\\w.-]*)(?<attributes>\\s(?:"[^"<]*"|'[^'<]*'|[^<>"'])*)?>`,
    // Struck-out text, and the definition of a link that people use as a comment.
    '(?<unseen>(?<!~)~~[^\\s~][^~\\n]*(?<=\\S)~~(?!~)|^ *\\[(?:\\/\\/|comment)\\]: (?:#|<>) .*)',
    '(?<close>-->)',
    '\\\\.|``.*?``|`[^`\\n]*`',
    '(?<end>$)',
  ].join('|'),
  'gimu',
);
const ALMOST_END = /[-–—－] ?[>＞》] *$|--!>/m;
const VOID_ELEMENTS = /^(img|br|hr|input|source)$/i;
/** reveal.js gives the attributes of such a comment to what precedes it. */
const ELEMENT_COMMENT = /^\s*\.element:?/;
const EMPTY_ITEM = /^ *([-*+]|\d+[.)]) *$/;

interface Taken {
  /** The offset after its last character. */
  readonly end: number;
  /** Absent if it is hidden. */
  readonly note?: string;
}

/** What follows a part of several lines joins its first line, and its other lines are empty. Throws FileError. */
export function splitPrivate(document: readonly SourceLine[]) {
  const whole = document.map(({ text }) => text).join('\n');
  const selectors = hiddenSelectorsIn(whole);
  const lines = [...document];
  const parts: PrivatePart[] = [];
  const mark = new RegExp(MARK);
  const neverClosed = new Set<string>();
  /** The marks that end the block of ours which is being read. */
  let ownFence: string | null = null;

  function setText(at: number, text: string): void {
    const old = lines[at];
    if (old !== undefined && old.text !== text) lines[at] = { ...old, text };
  }

  function take(
    { groups = {}, index }: RegExpExecArray,
    line: number,
    isAfterComment: boolean,
  ): Taken | null {
    const { comment, almost, close, element, attributes = '', unseen } = groups;
    const end = mark.lastIndex;
    if (almost !== undefined) throw errorAt(line, t().almostNote);
    // An arrow is text, but not where a note would end: that note had a mistyped start, or an arrow has ended it early.
    if (
      close !== undefined &&
      (isAfterComment || /^ *(\n|$)/.test(whole.slice(end, end + 80)) || whole[index - 1] === '\n')
    )
      throw errorAt(line, t().strayNoteEnd);
    if (comment !== undefined) return commentAt(whole, index, line);
    if (unseen !== undefined) return { end };
    const privacy = element === undefined ? null : privacyOf(element, attributes, selectors);
    if (element === undefined || privacy === null) return null;
    if (attributes.endsWith('/') || VOID_ELEMENTS.test(element)) return { end };
    const closing = neverClosed.has(element) ? null : closingTag(whole, end, element, line);
    if (closing === null) {
      // A name alone may be a placeholder, as in `List<s>`.
      if (attributes.trim() !== '') throw errorAt(line, t().openElement(element));
      neverClosed.add(element);
      return null;
    }
    const inside = whole.slice(end, closing.index).replace(new RegExp(TAG, 'gi'), '');
    return { end: closing.index + closing[0].length, ...(privacy === 'note' && { note: inside }) };
  }

  for (let [at, offset] = [0, 0]; at < lines.length; at += 1) {
    const first = at;
    let [kept, isAfterComment] = ['', false];
    for (mark.lastIndex = offset; ;) {
      const found = mark.exec(whole);
      if (found === null || found.groups?.['end'] !== undefined) {
        kept += whole.slice(offset, found?.index);
        offset = (found?.index ?? whole.length) + 1;
        break;
      }
      const line = lines[at]?.line ?? 1;
      const taken = take(found, line, isAfterComment);
      if (taken === null) {
        // A tag may go on in the next line, which is read in its turn.
        if (found.groups?.['element'] !== undefined) mark.lastIndex = found.index + 1;
        continue;
      }
      const { end, note } = taken;
      isAfterComment ||= note !== undefined;
      kept += whole.slice(offset, found.index);
      const hidesLast =
        note !== undefined &&
        ELEMENT_COMMENT.test(note) &&
        privacyOf('', note.replace(ELEMENT_COMMENT, ''), selectors) !== null;
      if (hidesLast && kept.trim() === '') {
        let above = first - 1;
        while (lines[above]?.text.trim() === '') above -= 1;
        for (; lines[above]?.text.trim(); above -= 1) setText(above, '');
      }
      if (hidesLast) kept = '';
      if (note === undefined || hidesLast) parts.push({ kind: 'hidden', line });
      else parts.push({ kind: 'comment', line, text: note, isInBlock: ownFence !== null });
      at += whole.slice(found.index, end).split('\n').length - 1;
      mark.lastIndex = offset = end;
    }
    const isEmptied = kept !== lines[first]?.text && EMPTY_ITEM.test(kept);
    setText(first, isEmptied ? '' : kept);
    for (let other = first + 1; other <= at; other += 1) setText(other, '');

    const fence = fenceOf(kept.trim());
    if (ownFence !== null && kept.trim().endsWith(ownFence)) ownFence = null;
    else if (fence?.isOwn) ownFence = fence.marks;
    else if (fence !== null && ownFence === null) {
      // The line that ends the code can have a comment, so it is read as the end of a block of ours.
      const { last } = fencedLines(lines, at, fence);
      for (const { text } of lines.slice(at + 1, last)) offset += text.length + 1;
      [at, ownFence] = [last - 1, fence.marks];
    }
  }
  return { lines, parts };
}

/** Whether a line reaches the audience as it is. */
export function isPublic(text: string): boolean {
  try {
    const lines = ['', text].map((each) => ({ text: each, raw: each, line: 1 }));
    return splitPrivate(lines).parts.length === 0;
  } catch (error) {
    if (error instanceof FileError) return false;
    throw error;
  }
}

/** A comment whose end is mistyped would go on to the next `-->`, and silently take the steps on its way. Throws FileError. */
function commentAt(whole: string, start: number, line: number): Taken {
  const close = whole.indexOf('-->', start + '<!'.length);
  const note = whole.slice(start + '<!--'.length, close);
  const end = close + '-->'.length;
  const [, ...later] = note.split('\n').map((text) => text.trim());
  const endsInArrow =
    later.some((text) => HEADING.test(text) || fenceOf(text) !== null) &&
    /^ *[^\s<]/.test(whole.slice(end, end + 80));
  if (close === -1 || note.includes('<!--') || ALMOST_END.test(note) || endsInArrow)
    throw errorAt(line, t().openNote);
  return { end, note };
}

/** The tag that ends the element whose content begins at `start`. Null if there is no closing tag of that name. Throws FileError. */
function closingTag(whole: string, start: number, element: string, line: number) {
  const tags = new RegExp(`<(/?)${element.replaceAll('.', '\\.')}(?:\\s[^<>]*)?(?<!/)>`, 'gi');
  tags.lastIndex = start;
  let [depth, hasClosing] = [1, false];
  for (const tag of whole.matchAll(tags)) {
    hasClosing ||= tag[1] === '/';
    depth += tag[1] === '/' ? -1 : 1;
    if (depth === 0) return tag;
  }
  if (hasClosing) throw errorAt(line, t().openElement(element));
  return null;
}
