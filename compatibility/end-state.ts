import type { Tab } from '#worker/testing/worlds';

/** The state at the last frame of the open run, in the shape of `expected.json`. */
export async function endState(tab: Tab, frameCount: number): Promise<unknown> {
  const range = { from: frameCount - 1, to: frameCount, columns: 50 };
  const { frames } = await tab.ask({ type: 'frames', ...range });
  if (frames[0] === undefined) throw new Error('The run has no last frame.');
  const { partition, brokers } = frames[0].view;
  const { leader, leaderEpoch, isr, highWatermark } = partition;
  const logs = brokers.map(({ brokerId, log }) => [
    brokerId,
    log.records.map(({ offset, leaderEpoch, value }) => [offset, leaderEpoch, value]),
  ]);
  return { leader, leaderEpoch, isr, highWatermark, logs: Object.fromEntries(logs) as unknown };
}
