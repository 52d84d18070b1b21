import type { WorkEntry } from '#files/work-format';
import type { Merged } from '#files/work-merge';

export interface WorkEntries {
  readonly entries: readonly WorkEntry[];
}

export interface WorkFile {
  readonly type: 'workFile';
  readonly text: string;
  /** The titles of the runs and lessons that could not be opened again, and so are not in the file. */
  readonly leftOut: readonly string[];
}

/** What a work file has changed in the worker's database. */
export interface MergedWork {
  readonly type: 'mergedWork';
  readonly runs: readonly Merged[];
  readonly lessons: readonly Merged[];
  /** How many more of MiniKafka's exercises are solved. */
  readonly exercises: number;
}
