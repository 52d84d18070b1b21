const ESCAPE = '\x1b';
/** Copying from a web page or a chat turns blanks into these. */
const NO_BREAK_SPACE = '\xa0';
const ESCAPE_SEQUENCE = new RegExp(String.raw`${ESCAPE}\[[\d;?]{0,40}[A-Za-z]`, 'g');

export function hasColours(text: string): boolean {
  return text.includes(ESCAPE) || text.includes(NO_BREAK_SPACE);
}

/** Removes a terminal's escape sequences, and turns no-break spaces into blanks. */
export function withoutColours(text: string): string {
  if (!hasColours(text)) return text;
  return text.replace(ESCAPE_SEQUENCE, '').replaceAll(NO_BREAK_SPACE, ' ');
}
