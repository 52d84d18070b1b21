import type { LostCopies } from '../../check/lost-copies';
import type { FixResult, RowId, RowResult, SearchProgress } from '../../check/result';
import type { CheckSettings } from '../../check/settings';
import type { Call } from '../../rpc/call';

export type { LostCopies };

export interface CheckJob {
  readonly id: RowId;
  readonly settings: CheckSettings;
}

/** A search waits after each report of its progress until the caller has handled it, so the caller can pause it. */
export interface CheckCalls {
  /** Searches one row of the configuration check. */
  row: Call<
    CheckJob,
    { readonly result: RowResult; readonly copies: LostCopies | null },
    SearchProgress
  >;
  /** Searches for a change that avoids the row's loss. */
  fix: Call<CheckJob, { readonly fix: FixResult }, SearchProgress>;
}
