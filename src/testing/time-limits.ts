/**
 * The only time limits in the tests. They end a test that hangs, and are far beyond what a busy machine needs.
 * `WAIT_SECONDS=5` makes a wait fail sooner while you work on it.
 */

/** For one condition. */
export const WAIT_MS = Number(process.env['WAIT_SECONDS'] ?? 180) * 1_000;

/** For a whole unit test, which may be a sweep of many thousand runs. */
export const TEST_MS = 3_600_000;

export const BROWSER_TEST_MS = 900_000;
