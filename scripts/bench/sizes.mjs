/** How much the benchmark measures. */
export const FULL_SIZE = {
  playedEvents: 40,
  liveLengths: [1_000, 100_000],
  roundsMax: Infinity,
  livePlayMs: 6_000,
  simulation: { totalMs: 600_000, rounds: 5 },
  features: { sizes: { minutes: 3, steps: 5, partitions: 2_000, students: 30 }, factors: [1, 10] },
};

/** Takes every measurement once, on the least input. The figures mean nothing, but show that the benchmark works. */
export const TINY_SIZE = {
  // The first event of the scenario is not animated.
  playedEvents: 2,
  liveLengths: [10, 100],
  roundsMax: 1,
  livePlayMs: 300,
  simulation: { totalMs: 5_000, rounds: 1 },
  features: { sizes: { minutes: 1, steps: 2, partitions: 100, students: 1 }, factors: [1] },
};
