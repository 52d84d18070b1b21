/**
 * The name of a message with its parameters: plain data, the same in every language. A run holds phrases instead of
 * text, so that it outlives a change of language. i18n/phrases.ts creates and formats them.
 */
export interface Phrase {
  readonly area: string;
  readonly name: string;
  /** The message's parameters. Any of them can be a phrase itself. */
  readonly values: readonly unknown[];
}
