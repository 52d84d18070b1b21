export interface CaptionText {
  readonly headline: string;
  /** Empty if the text is one sentence. */
  readonly explanation: string;
}

/**
 * Quoted record values are skipped whole, since they may contain anything. A dot inside a name or number ends nothing,
 * nor does that of an abbreviation. Only “etc.” can end a sentence, before a capital letter.
 */
const FIRST_SENTENCE =
  /^(?:“[^”]*”|[^“])*?(?:(?<!\b(?:[Ii]\.e|[Ee]\.g|[Vv]s|[Cc]f|[Aa]pprox|incl|etc))[.!?](?=\s)|etc\.(?=\s+[A-Z])|[。！？])/;

/** The text with no-break spaces, so that no line ends between a time and its unit. */
export function withUnitsJoined(text: string): string {
  return text.replace(/(?<=\d) (?=m?s\b)/g, '\u00a0');
}

/** Splits a narration or a frame's sentence after its first sentence. */
export function captionText(text: string): CaptionText {
  const headline = FIRST_SENTENCE.exec(text)?.[0] ?? text;
  return { headline, explanation: text.slice(headline.length).trim() };
}
