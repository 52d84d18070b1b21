/** A speaker's note is an HTML comment. It can have entities, so that any text can be written in one. */
import { directivesIn } from './foreign-keys';
import { entityOf, UNUSUAL } from './prose';
import { withoutEntities } from './spans';

/** The text of a comment, without the indent that its lines share. */
export function noteOf(comment: string): string {
  const lines = comment.split('\n').map((line) => line.trimEnd());
  const indents = lines.slice(1).flatMap((line) => (line === '' ? [] : line.search(/\S/)));
  const indent = Math.min(...indents);
  const own = lines.map((line, at) => (at === 0 ? line : line.slice(indent)));
  return withoutEntities(own.join('\n').trim());
}

export function joinedNotes(...notes: readonly string[]): string {
  return notes.filter(Boolean).join('\n');
}

export function commentOf(note: string): string {
  const spelled = note
    .replace(/&(?=#?\w+;)/g, '&amp;')
    .replaceAll('<!--', '&lt;!--')
    .replace(/(?<=[-–—－][ !]?)[>＞》]/g, (mark) => (mark === '>' ? '&gt;' : entityOf(mark)))
    .replace(UNUSUAL, entityOf)
    .replace(/^\s|\s$| (?=\n)/g, entityOf);
  // A note must not read as another program's directive.
  const text = spelled.replace(/^(?= *_?(class|hide|hidden|disabled)["']? *[:：])./gimu, entityOf);
  const own = directivesIn(text) === null ? text : text.replace(/^./u, entityOf);
  return own.includes('\n') ? `<!--\n${own}\n-->` : `<!-- ${own} -->`;
}
