/**
 * A message that has not been put into words yet: plain data, the same in every language. What a run keeps holds
 * phrases instead of text, so that it outlives a change of language. i18n/phrases.ts makes and words them.
 */
export interface Phrase {
  readonly area: string;
  readonly name: string;
  /** The values for the message's places. Any of them can be a phrase itself. */
  readonly values: readonly unknown[];
}
