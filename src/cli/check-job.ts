import type { FixResult, RowId, RowResult, SearchProgress } from '../check/result';
import { searchFix } from '../check/search-fix';
import { searchRow } from '../check/search-row';
import type { CheckSettings } from '../check/settings';

export interface JobResults {
  readonly row: RowResult;
  readonly fix: FixResult;
}

export interface Job {
  readonly kind: keyof JobResults;
  readonly settings: CheckSettings;
  readonly id: RowId;
}

export type JobResult = JobResults[Job['kind']];

/** What a worker thread posts. */
export type JobMessage = IteratorResult<SearchProgress, JobResult>;

export function runJob(
  { kind, settings, id }: Job,
  report: (progress: SearchProgress) => void,
): JobResult {
  const search = kind === 'row' ? searchRow(settings, id) : searchFix(settings, id);
  for (;;) {
    const next = search.next();
    if (next.done === true) return next.value;
    report(next.value);
  }
}
