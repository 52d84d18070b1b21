/** Attempts at a challenge. A move is a command as a run block has it, such as `crash 1`. */
export interface Attempts<Move = string> {
  /** Solutions in which every move counts. The first follows the hint. */
  readonly right: Move[][];
  /** Solutions with a needless move. */
  readonly detours?: Move[][];
  /** Plausible attempts that do not solve the challenge. */
  readonly wrong: Move[][];
  /** First moves that change nothing for the goal, and that set the attempt back. */
  readonly neutral?: Move;
  readonly setback: Move;
}
