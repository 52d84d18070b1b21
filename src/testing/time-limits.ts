// The only time limits in the tests. They end a test that hangs. On a busy machine, `WAIT_SECONDS` raises them all.
import { COUNT } from './random-cases.ts';
import { wholeOption } from './whole-option.ts';

/** A timer with a longer delay fires at once. */
const LONGEST_TIMER_MS = 2 ** 31 - 1;

/** For one condition. */
export const WAIT_MS = wholeOption('WAIT_SECONDS', process.env['WAIT_SECONDS'] ?? '20', 1) * 1_000;

/** For a whole test, and for a wait on long work such as a video. */
export const TEST_MS = Math.min(9 * WAIT_MS * COUNT, LONGEST_TIMER_MS);
