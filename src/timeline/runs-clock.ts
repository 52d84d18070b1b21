import type { FrameIndex, StepNumber } from '../kernel/ids';
import type { TrackHandle } from './track-handle';

/** Whether a step lets a cluster's clock run: then one thing happens after another. Any other step happens at once. */
export function runsClock({ rows, commands }: TrackHandle, step: StepNumber): boolean {
  const type = commands[step - 1]?.type;
  return rows.isCluster && (type === 'advanceClock' || type === 'runUntil');
}

/** The first frame at which a command comes after all of the run. */
export function endsFrom(track: TrackHandle): FrameIndex {
  const step = track.commands.length;
  return runsClock(track, step) ? track.frameCount - 1 : (track.stepStarts[step] ?? 0);
}
