import { decodeHTMLStrict } from 'entities/decode';

/** A text that was pasted from page to page has been escaped several times. */
const ENTITY = /&(?:amp;){0,3}(#?\w{1,32};)/g;
const TOOL_ROW = /Partition(?:Count)?:|, isrs:/;

/** Undoes HTML's escapes. The number of lines stays the same. */
export function withoutEntities(text: string): string {
  return text.replace(ENTITY, (_, name: string) =>
    decodeHTMLStrict(`&${name}`).replace(/[\s\p{Cc}]/gu, ' '),
  );
}

/** Undoes what string literals, Markdown, syslog and word processors do to a line. The result may have several lines. */
export function withoutEscapes(line: string): string {
  const text = line
    .replace(/\\u00([2-7][\da-f])/gi, (_, hex: string) => String.fromCharCode(parseInt(hex, 16)))
    .replace(/\\([[\]()_>"=.-])/g, '$1')
    .replaceAll('→', '->');
  // Elsewhere, these may be part of a Windows path.
  if (!TOOL_ROW.test(text)) return text;
  return text
    .replace(/\\t|#011/g, '\t')
    .replace(/(?:\\r)?\\n|<br ?\/?>|#012/g, '\n')
    .replaceAll('**', '');
}

export function mayHaveEscapes(text: string): boolean {
  return ['\\', '→', '#0', '<br', '**'].some((sign) => text.includes(sign));
}
