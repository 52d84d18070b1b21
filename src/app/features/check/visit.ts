import type { Finding } from '../../../check/settings-text/findings';

/** What the page remembers while it is not shown. Nothing of it is stored. */
export const visit = {
  /** The query that was shown last, which the top bar's link returns to. */
  query: '',
  /** What the pasted text said, by the queries that it has led to. */
  findings: new Map<string, readonly Finding[]>(),
};
