// A page lives for seconds, so optimizing its code or collecting its garbage early costs more than it saves.
const V8_FLAGS = [
  '--invocation-count-for-maglev=10000',
  '--invocation-count-for-turbofan=100000',
  '--min-semi-space-size=16',
  '--single-threaded-gc',
];

/** The arguments with which Chromium takes the least CPU time for a short test. They distort any measurement. */
export const FRUGAL_CHROMIUM = [
  '--disable-gpu',
  '--disable-quic',
  // Fewer processes and threads pass fewer messages. The first feature is Playwright's own choice.
  '--in-process-gpu',
  '--num-raster-threads=1',
  '--enable-features=CDPScreenshotNewSurface,NetworkServiceInProcess2',
  `--js-flags=${V8_FLAGS.join(' ')}`,
];

/**
 * Node optimizes code on other threads, which is free only while a core is idle. With this flag, it optimizes only
 * code that is fifteen times as hot. V8 has replaced the flag after Node 20, and rejects one that it does not know.
 */
export const LATE_OPTIMIZATION = process.versions.node.startsWith('20.')
  ? ['--interrupt-budget=1000000']
  : [];

/** The arguments for Node: with every core busy, fewer collections on one thread cost a sixth less. */
export const FRUGAL_NODE = [
  '--single-threaded-gc',
  '--min-semi-space-size=64',
  '--max-semi-space-size=64',
  '--initial-old-space-size=1500',
  ...LATE_OPTIMIZATION,
];
