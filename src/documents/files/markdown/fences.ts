/** Where a fenced block ends. */
import t from '#texts/markdown-errors';
import { closes, FENCE, trimmed, type SourceLine } from './document-lines';
import { errorAt } from './source-lines';

/** The blocks that an author types and that are not shown. A chat program may end their last line with the fence. */
const OWN_INFO = /^(run|predict|replay|include|try\d?|challenge|course)\b/i;

/** The marks and the info of the fence that a trimmed line begins. Null if it begins none. */
export function fenceOf(text: string) {
  const [, marks, rest = ''] = FENCE.exec(text) ?? [];
  const info = rest.trim();
  return marks === undefined ? null : { marks, info, isOwn: OWN_INFO.test(info) };
}

/** The lines inside the block that begins at the index `start`, and the index of its last line. Throws FileError if it never ends. */
export function fencedLines(
  lines: readonly SourceLine[],
  start: number,
  { marks, isOwn }: { marks: string; isOwn: boolean },
) {
  for (let last = start + 1; last < lines.length; last += 1) {
    const line = lines[last];
    const text = trimmed(line);
    if (line !== undefined && (isOwn ? text.endsWith(marks) : closes(marks, line))) {
      const tail = isOwn ? text.replace(/(?<![`~])[`~]+$/, '') : '';
      const inside = lines.slice(start + 1, last);
      return { inside: tail === '' ? inside : [...inside, { ...line, text: tail }], last };
    }
    if (text.startsWith(marks) && (isOwn || OWN_INFO.test(text.slice(marks.length)))) break;
  }
  throw errorAt(lines[start]?.line ?? 1, t().openFence(marks.slice(0, 20)));
}
