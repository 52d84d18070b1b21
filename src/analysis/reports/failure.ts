/**
 * Why a request failed. `field` names the input at fault (a path such as `steps[3].broker`), `reason` says what is wrong with
 * that input, and `advice` says what to do.
 */
export interface Failure {
  readonly kind:
    | 'input'
    | 'not-found'
    | 'reader'
    | 'version'
    | 'storage'
    | 'limit'
    | 'cancelled'
    | 'bug';
  readonly field: string | null;
  readonly reason: string;
  readonly advice: string;
  /** For an error in a file, the whole message with its line and column. It is shown in place of `field` and `reason`. */
  readonly sentence?: string;
  /** The line of a user's lesson whose error keeps it from being shared or exported. */
  readonly mistake?: { readonly lessonId: string; readonly line: number };
  /** Nothing has failed, and the message only informs. */
  readonly isNotice?: true;
  /** Code is missing or out of date, as after a new deployment, so the message offers a reload. */
  readonly needsReload?: true;
  /** Set if the request named a run that is not open. */
  readonly isRunClosed?: true;
  /** The id of a stored run that stayed closed, because it is too large to open without asking or the user cancelled. */
  readonly unopenedRunId?: string;
}
