// The baseline of the configuration check: every schedule is replayed from the start, and no state is recognised.

import { Cluster, configOf, openedState } from '../cluster';
import type { Schedule } from '../explore';
import type { RowId } from '../result';
import { resultOf, searchRow } from '../search-row';
import type { CheckSettings } from '../settings';
import { stagesOf, stepsToSettle } from '../witness';

/** Replaying all schedules would take minutes, so one in this many is timed. */
const SAMPLED_ONE_IN = 10;

export interface SpeedUp {
  readonly schedules: number;
  readonly replayMs: number;
  readonly searchMs: number;
}

/** Times both ways of covering one row. Listing the schedules is not timed, and warms up the model for both. */
export function measureSpeedUp(settings: CheckSettings, id: RowId, cpuMs: () => number): SpeedUp {
  const schedules: Schedule[] = [];
  const everySchedule = (schedule: Schedule): void => void schedules.push(schedule);
  resultOf(searchRow(settings, id, { everySchedule, isPlain: true }));
  const timed = (work: () => void): number => {
    const fromMs = cpuMs();
    work();
    return cpuMs() - fromMs;
  };
  const start = openedState(configOf(settings));
  const sample = schedules.filter((_, index) => index % SAMPLED_ONE_IN === 0);
  const sampleMs = timed(() => {
    for (const schedule of sample) replay(new Cluster(start), schedule);
  });
  const searchMs = timed(() => resultOf(searchRow(settings, id)));
  const replayMs = (sampleMs * schedules.length) / sample.length;
  return { schedules: schedules.length, replayMs, searchMs };
}

function replay(cluster: Cluster, schedule: Schedule): void {
  for (const { steps, atMs, action } of stagesOf(schedule)) {
    for (let step = 0; step < steps; step += 1) cluster.step(Infinity);
    if (atMs > cluster.state.nowMs) cluster.step(atMs);
    cluster.apply(action.commands);
  }
  stepsToSettle(cluster.state);
}
