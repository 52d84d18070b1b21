/** The id of the page “From an alert to its cause”, to which drills, messages and the search lead. */
export const METHOD_QUESTION = 'from-an-alert-to-its-cause';
