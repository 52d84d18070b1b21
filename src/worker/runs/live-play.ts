import { isLive } from '#sim/core/command';
import type { FrameIndex, Ms } from '#base/ids';
import { LIVE_FRAMES_MAX } from '#base/limits';
import {
  endLiveAt,
  isFull,
  latestMs,
  playLive,
  skipTarget,
  type LiveMoment,
} from '#sim/engine/live';
import type { TrackHandle } from '#sim/engine/track-handle';
import { undoneCount, type ActiveRun } from './open-run';
import type { LiveInfo, RunSnapshot } from '../protocol';
import { checkFrame } from '#analysis/validation/check-frame';
import {
  changedByAnotherTab,
  lockedByAnotherTab,
  nothingTo,
  wrongInput,
} from '#analysis/validation/rejection';
import type { RunContext } from './run-context';

/** The requests of live play. The page has the clock run a little ahead of the playhead, and trims the rest on a pause. */

/** One `advanceLive` request ends early once it has made this many frames, so that other requests do not wait long. */
const TICK_FRAMES = 500;

type LiveResponse = RunSnapshot & { readonly type: 'live' };

export function liveInfo(track: TrackHandle): LiveInfo {
  const commandNumber = track.commands.findIndex(isLive) + 1;
  return {
    from: commandNumber === 0 ? null : (track.commandStarts[commandNumber] ?? null),
    endMs: track.end.view.nowMs,
    isFull: isFull(track),
  };
}

/** Runs the clock towards cluster time `untilMs`. The playhead stays, because nobody has seen the new frames. */
export async function advanceLive(
  context: RunContext,
  { runId, untilMs }: { runId: string; untilMs: Ms },
): Promise<LiveResponse> {
  checkTime(untilMs, 'untilMs');
  return await change(context, context.runs.get(runId), (track) => {
    if (isFull(track)) return;
    playLive(track, {
      nowMs: Math.min(untilMs, latestMs(track.rows)),
      frames: Math.min(track.frameCount + TICK_FRAMES, LIVE_FRAMES_MAX),
    });
  });
}

/** Trims live play back to the moment that the page shows, and stores the result. */
export async function trimLive(
  context: RunContext,
  { runId, at }: { runId: string; at: LiveMoment },
): Promise<LiveResponse> {
  const active = context.runs.get(runId);
  return await change(context, active, () => trimUnstored(active, at));
}

/** Trims live play without storing, and returns the run's last frame. The run's next change stores both in one transaction. */
export function trimUnstored(active: ActiveRun, at: LiveMoment): FrameIndex {
  const { open } = active;
  checkCanRunLive(active);
  if ('frame' in at) checkFrame(open.track, at.frame, 'at.frame');
  else checkTime(at.nowMs, 'at.nowMs');
  endLiveAt(open.track, at);
  open.playhead = open.track.frameCount - 1;
  return open.playhead;
}

/** Finds the frame at which live playback continues when it has fallen behind cluster time `toMs`. */
export function skipAheadResponse(
  track: TrackHandle,
  { from, toMs }: { from: FrameIndex; toMs: Ms },
) {
  const frame = skipTarget(track.rows, checkFrame(track, from, 'from'), toMs);
  return { type: 'skipAhead', frame } as const;
}

async function change(
  context: RunContext,
  active: ActiveRun,
  action: (track: TrackHandle) => void,
): Promise<LiveResponse> {
  const { open } = active;
  checkCanRunLive(active);
  if (await open.writer?.isOutdated()) throw changedByAnotherTab(open.run.title);
  await context.runs.changeLive(active, action);
  return { type: 'live', ...(await context.snapshot(active)) };
}

function checkCanRunLive({ open, role }: ActiveRun): void {
  if (open.run.kind === 'own' && role === 'reader') throw lockedByAnotherTab(open.run.title);
  if (open.run.kind !== 'own' || undoneCount(open) > 0)
    throw nothingTo('cannotRunLive', 'branchFirst');
}

function checkTime(ms: Ms, field: string): void {
  if (!Number.isInteger(ms)) throw wrongInput(field, (t) => t.notWhole(String(ms)));
}
