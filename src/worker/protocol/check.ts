import type { LostCopies } from '../../check/lost-copies';
import type { FixResult, RowId, RowResult, SearchProgress } from '../../check/result';
import type { CheckSettings } from '../../check/settings';

export type { LostCopies };

/** The search of one row of the configuration check, or the search for a change that avoids the row's loss. */
export interface CheckJob {
  readonly kind: 'row' | 'fix';
  readonly id: RowId;
  readonly settings: CheckSettings;
}

/** A worker searches for one short slice of time per request, so the page pauses it by not asking. */
export type CheckRequest = CheckJob | 'continue';

export type CheckResponse =
  | { readonly type: 'progress'; readonly progress: SearchProgress }
  | { readonly type: 'row'; readonly result: RowResult; readonly copies: LostCopies | null }
  | { readonly type: 'fix'; readonly fix: FixResult };
