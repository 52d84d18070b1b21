import { setFlagsFromString } from 'node:v8';

/** V8 optimizes only code that is fifteen times as hot. Its later versions reject this flag. */
const LATE_OPTIMIZING = process.versions.node.startsWith('20.')
  ? ['--interrupt-budget=1000000']
  : [];

/**
 * For processes that keep every core busy, so that V8's work on other threads is not free. These flags and
 * `plainExports` together save a quarter of the unit tests' CPU time.
 */
export const V8_FLAGS = [
  '--single-threaded-gc',
  '--min-semi-space-size=64',
  '--max-semi-space-size=64',
  '--initial-old-space-size=1500',
  ...LATE_OPTIMIZING,
];

/** For a tool that is running already. A compiler ends before most of its optimized code has paid for itself. */
export function optimizeLate(): void {
  for (const flag of LATE_OPTIMIZING) setFlagsFromString(flag);
}
