/** What the page remembers while it is not shown. Nothing of it is stored. */
export const visit = {
  /** The query that was shown last, which the top bar's link returns to. */
  query: '',
  /** The hash of the comparison that was opened last from the table, which then links back to the check. */
  comparison: '',
};
