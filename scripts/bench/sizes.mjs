/** How much the benchmark measures. */
export const FULL_SIZE = {
  frames: 100_000,
  roundsMax: Infinity,
  livePlayMs: 6_000,
  /** Changes to the check's default settings. */
  checkSettings: {},
  checkRows: ['one-crash', 'leader-isolated'],
  video: { height: 1080, seconds: 30, pace: 1 },
};

/** Takes every measurement once, on the least input. The figures mean nothing, but show that the benchmark works. */
export const TINY_SIZE = {
  frames: 1_000,
  roundsMax: 1,
  livePlayMs: 300,
  checkSettings: { replicas: 1 },
  checkRows: ['one-crash'],
  video: { height: 360, seconds: 1, pace: 4 },
};
