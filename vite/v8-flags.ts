/**
 * For processes that keep every core busy, so that V8's work on other threads is not free. These flags and
 * `plainExports` together save a quarter of the unit tests' CPU time.
 */
export const V8_FLAGS = [
  '--single-threaded-gc',
  '--min-semi-space-size=64',
  '--max-semi-space-size=64',
  '--initial-old-space-size=1500',
  // Optimizes only code that is fifteen times as hot. Later versions of V8 reject this flag.
  ...(process.versions.node.startsWith('20.') ? ['--interrupt-budget=1000000'] : []),
];
