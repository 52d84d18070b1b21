/** One kind of entry in `savedWork`, with the rules for validating and merging it when a work file is imported. */
export interface WorkKind {
  /** Matches the keys of this kind's entries. If several kinds match a key, the first applies. */
  readonly keys: RegExp;
  readonly isValid: (text: string) => boolean;
  /** Merges two valid texts that have both changed. Without this function, the browser's text stays, and the page says so. */
  readonly combine?: (ours: string, theirs: string) => string;
  /** The items of a text that is a list which never loses one. Such a list is always combined, and may name lessons by their ids. */
  readonly itemsOf?: (text: string) => readonly string[];
  /** The words for `count` entries of this kind, as shown to the user. */
  readonly label: (count: number) => string;
}
