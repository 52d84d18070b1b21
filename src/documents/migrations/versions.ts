/** The version in which each kind of data is written. Every version from 1 up to it can be read. */
export const NEWEST = {
  /** A run file, and the head of a stored run. */
  run: 7,
  lesson: 7,
  playlist: 9,
  work: 1,
  homework: 3,
  submission: 3,
} as const;

/** The value of `format` in a new file. */
export function newestFormat(kind: keyof typeof NEWEST): string {
  return `isrscope-${kind}/${NEWEST[kind]}`;
}

export function versionsOf(kind: keyof typeof NEWEST): readonly number[] {
  return Array.from({ length: NEWEST[kind] }, (_, at) => at + 1);
}
