import type { DrillVerdict } from '../report';
import type { Solved } from '../homework/class-list';
import type { Work } from '../homework/homework-format';

/** One task of a submission, as its replay judges it. */
export interface GradedWork {
  readonly work: Work;
  readonly title: string;
  /** What a challenge asks for, or what a drill's operator has heard. */
  readonly task: string;
  readonly solved: Solved;
  /** Of a drill that has a diagnosis. */
  readonly shortfalls: DrillVerdict['shortfalls'];
  /** The terminal's lines, or the challenge's commands in words. */
  readonly moves: readonly string[];
}

export interface GradedSubmission {
  readonly title: string;
  readonly name: string;
  readonly tasks: readonly GradedWork[];
}
