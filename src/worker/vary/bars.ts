import type { TrackHandle } from '../../engine/track-handle';
import { commandSentence } from '../../models';
import type { FaultBar, RunFaults } from '../protocol';
import { faultsOf } from './faults';

/** Only the newest faults get a bar, because more would not fit. */
const BARS_MAX = 50;
/** One for every few pixels of the timeline. */
const TIME_SAMPLES = 400;

/** What the timeline needs to draw a run's faults. An operator's request gets no bar. */
export function faultBarsOf(track: TrackHandle): RunFaults {
  const { nowMs } = track.rows;
  const originMs = nowMs[0] ?? 0;
  const frameOf = (position: number): number => track.stepStarts[position + 1] ?? 0;
  const bars = faultsOf(track)
    .filter(({ isRequest }) => isRequest !== true)
    .slice(-BARS_MAX)
    .flatMap(({ position, fromMs, toMs, repair, repairedBy }): FaultBar | [] => {
      const command = track.commands[position];
      if (command === undefined) return [];
      const lasts = toMs === Infinity;
      return {
        position,
        label: commandSentence(command).replace(/[.。]$/, ''),
        fromMs: fromMs - originMs,
        toMs: lasts ? null : toMs - originMs,
        fromFrame: frameOf(position),
        toFrame: lasts ? null : frameOf(repairedBy.at(-1)?.position ?? position),
        hasLength: repair.length > 0,
      };
    });
  const last = track.frameCount - 1;
  const frames = new Set(bars.flatMap(({ fromFrame, toFrame }) => [fromFrame, toFrame ?? last]));
  for (let sample = 0; sample <= TIME_SAMPLES; sample += 1)
    frames.add(Math.round((last * sample) / TIME_SAMPLES));
  const times = [...frames]
    .sort((one, other) => one - other)
    .map((frame) => ({ frame, ms: (nowMs[frame] ?? 0) - originMs }));
  return { bars, times };
}
