import { milliseconds } from '../i18n/words';
import { isLive, type Command } from '../core/command';
import {
  CLUSTER_STEP_MS_MAX,
  LIVE_FRAMES_MAX,
  LIVE_MS_MAX,
  NUMBER_MAX,
  RUN_STEPS_MAX,
} from '../core/limits';
import { InputError } from '../core/model';
import { worker as t } from './messages/worker';
import { latestMs, playLive } from '../engine/live';
import type { TrackHandle } from '../engine/track-handle';

/**
 * Refuses what no single command shows: a run or a clock that would grow past its limit, or a stop that the model's
 * clock cannot make. Throws InputError; `path` names the command.
 */
export function checkGrowth(track: TrackHandle, next: Command, path: string): void {
  if (track.commands.length >= RUN_STEPS_MAX) {
    throw new InputError(path, t().commandsMost(RUN_STEPS_MAX));
  }
  if (next.type !== 'advanceClock') return;
  if (!track.rows.capabilities.network && next.stopAfter !== undefined) {
    throw new InputError(`${path}.stopAfter`, t().nothingToStopAfter);
  }
  if (!isLive(next) && track.rows.capabilities.network && next.ms > CLUSTER_STEP_MS_MAX) {
    throw new InputError(`${path}.ms`, t().timeMost(milliseconds(CLUSTER_STEP_MS_MAX)));
  }
  const nowMs = track.rows.nowMs.at(-1) ?? 0;
  if (isLive(next) && nowMs + next.ms > latestMs(track.rows)) {
    throw new InputError(`${path}.ms`, t().liveTimeLimit(LIVE_MS_MAX / 3_600_000));
  }
  if (nowMs + next.ms > NUMBER_MAX) {
    throw new InputError(`${path}.ms`, t().clockMost(NUMBER_MAX));
  }
}

/** Live play overshoots its limit by one tick, and another configuration can make more frames of the same commands. */
const REPLAYED_FRAMES_MAX = 2 * LIVE_FRAMES_MAX;

/** Runs the next command of a run that is being replayed. Throws InputError, after which the track is unusable. */
export function replayCommand(track: TrackHandle, next: Command, path: string): void {
  checkGrowth(track, next, path);
  if (!isLive(next) || next.ms <= 0) {
    track.perform(next);
    return;
  }
  // In ticks, so that a command that would make millions of frames is stopped early.
  const nowMs = track.end.view.nowMs + next.ms;
  track.perform({ ...next, ms: 0 });
  playLive(track, { nowMs, frames: REPLAYED_FRAMES_MAX });
  if (track.end.view.nowMs < nowMs) {
    throw new InputError(`${path}.ms`, t().liveFramesLimit(REPLAYED_FRAMES_MAX));
  }
  track.replaceClock(next);
}
