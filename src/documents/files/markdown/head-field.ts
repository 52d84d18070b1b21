/** Changes one field of a document's front matter. The rest stays as it was typed, and may have mistakes. */
import { FileError } from '../file-error';
import { foldName } from '../names';
import { documentLines, indentOf, type SourceLine } from './document-lines';
import { keysIn } from './foreign-keys';
import { splitVerbatim } from './verbatim';
import { quoted } from './words';

export function withTitle(source: string, title: string): string {
  return withHeadField(source, 'title', quoted(title));
}

/** `value` is YAML on one line. With `keepsOld`, a document that has the field stays as it is. */
export function withHeadField(
  source: string,
  name: string,
  value: string,
  { keepsOld = false } = {},
): string {
  const { frontMatter, headLine, firstLine } = headIn(source);
  const typed = source.split('\n');
  const field = `${name}: ${value}`;
  if (headLine === null)
    return typed.toSpliced(firstLine - 1, 0, '---', field, '---', '').join('\n');
  const keys = keysIn(frontMatter);
  const indent = ' '.repeat(indentOf(frontMatter.find(({ line }) => line === keys[0]?.line)));
  const at = keys.findIndex(({ text }) => foldName(text) === name);
  const first = keys[at]?.line;
  if (first === undefined) return typed.toSpliced(headLine, 0, indent + field).join('\n');
  if (keepsOld) return source;
  const last =
    frontMatter.findLast(
      ({ text, line }) => line < (keys[at + 1]?.line ?? Infinity) && /^ *[^\s#]/.test(text),
    )?.line ?? first;
  const notes = /<!--.*/s.exec(typed.slice(first - 1, last).join('\n'))?.[0];
  const line = indent + (notes === undefined ? field : `${field} ${notes}`);
  return typed.toSpliced(first - 1, last - first + 1, line).join('\n');
}

/** A block that never ends, or a text past the limits, has no bearing on the front matter above it. */
function headIn(source: string) {
  let lines: readonly SourceLine[] | undefined;
  for (let text = source; ;) {
    try {
      lines ??= documentLines(text).lines;
      return { ...splitVerbatim(lines), firstLine: lines[0]?.line ?? 1 };
    } catch (error) {
      if (!(error instanceof FileError)) throw error;
      const wrong = error.position?.line ?? 1;
      if (lines === undefined) text = text.slice(0, Math.floor(text.length / 2));
      else lines = lines.filter(({ line }) => line < wrong);
    }
  }
}
