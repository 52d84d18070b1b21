/** The line that is being read. There is one such object for a file, and it changes with every line. */
export interface Line {
  readonly file: number;
  number: number;
  /** Counts unwrapped lines in reading order, so the line above has one less. */
  ordinal: number;
  text: string;
  time: number | null;
  timeInherited: boolean;
  /** The text of the line that gave the time. */
  datedBy: string;
  /** A reader sets this if more messages may follow on the line. */
  resumeAt: number | null;
  /** A reader sets this to see the next line even if it has no keyword. It returns whether it recognised that line. */
  readNextLine: (() => boolean) | null;
}
