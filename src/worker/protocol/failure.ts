/**
 * Why something could not be done. `field` names the input at fault (a path such as `steps[3].broker`), `reason`
 * says what is wrong with it, `advice` what to do.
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
  /** For a file: the whole message with its line and column, shown in place of `field` and `reason`. */
  readonly sentence?: string;
  /** Code is missing or out of date, as after a new deployment, so the message offers a reload. */
  readonly needsReload?: true;
  /** The request named a run that is not open. */
  readonly isRunClosed?: true;
  /** A stored run of the user that was too large to open unasked, or whose opening was cancelled. */
  readonly unopenedRunId?: string;
}
