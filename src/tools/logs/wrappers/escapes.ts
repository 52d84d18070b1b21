const NAMED: Readonly<Record<string, string>> = {
  gt: '>',
  lt: '<',
  amp: '&',
  quot: '"',
  apos: "'",
  nbsp: ' ',
  rarr: '->',
};
const ENTITY = /&(?:amp;){0,3}(?:([a-z]{2,4})|#(\d{1,3}|x[\da-fA-F]{1,2}));/g;
const TOOL_ROW = /Partition(?:Count)?:|, isrs:/;

/** Undoes HTML's escapes. The number of lines stays the same. */
export function withoutEntities(text: string): string {
  return text.replace(ENTITY, (whole, name: string | undefined, digits: string) => {
    if (name !== undefined) return NAMED[name] ?? whole;
    const code = Number(`0${digits}`);
    return code < 32 || code === 160 ? ' ' : String.fromCharCode(code);
  });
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
