const ESCAPE = '\x1b';
/** Copying from a web page or a chat turns blanks into these. */
const NO_BREAK_SPACE = '\xa0';
const ZERO_WIDTH_SPACE = '\u200b';
const ESCAPE_SEQUENCE = new RegExp(String.raw`${ESCAPE}\[[\d;?]{0,40}[A-Za-z]`, 'g');
/** A colour whose escape character was spelled out or lost, and the code that ends every such colour. */
const SPELLED_COLOUR =
  /(?:\^\[|\\e|\\033|\\x1[bB]|\\u001[bB]|#033|ESC|[\u241b\ufffd])\[[\d;]{0,20}[mK]|\[\d[\d;]{0,20}m(?!s\])/g;
const SPELLED_RESET = /\[(?:00?m|0;39m|m\W)/y;

export function hasColours(text: string): boolean {
  return (
    text.includes(ESCAPE) ||
    text.includes(NO_BREAK_SPACE) ||
    text.includes(ZERO_WIDTH_SPACE) ||
    hasSpelledReset(text)
  );
}

/** Going from bracket to bracket is several times faster than a search with the pattern. */
function hasSpelledReset(text: string): boolean {
  for (let at = text.indexOf('['); at >= 0; at = text.indexOf('[', at + 1)) {
    if (text[at + 1] !== '0' && text[at + 1] !== 'm') continue;
    SPELLED_RESET.lastIndex = at;
    if (SPELLED_RESET.test(text)) return true;
  }
  return false;
}

/** Removes a terminal's escape sequences, and turns no-break spaces into blanks. */
export function withoutColours(text: string): string {
  if (!hasColours(text)) return text;
  return text
    .replace(ESCAPE_SEQUENCE, '')
    .replace(SPELLED_COLOUR, '')
    .replaceAll(NO_BREAK_SPACE, ' ')
    .replaceAll(ZERO_WIDTH_SPACE, '');
}
