import type { Ms } from '#core/ids';
import type { Phase } from '#engine/playback/transition';
import type { FrameData } from '#worker/protocol/index';
import type { Moment } from './moment';

/** How the cluster's clock runs on screen. It is still at a frame. */
export type Pace = Phase['pace'] | 'still';

/** What moves at a moment. */
export interface Motion {
  /** The cluster time shown, between the times of the two frames. It can be fractional. */
  readonly nowMs: Ms;
  /** The same time, counted from the start of the run. */
  readonly elapsedMs: Ms;
  readonly pace: Pace;
  /** How much of the phase has passed, from 0 to 1. */
  readonly share: number;
}

/** The index of the transition's phase at a moment; the number of phases once the frame is at rest. */
export function phaseOf(moment: Moment): number {
  return moment.phase ?? placeOf(moment).index;
}

function placeOf({ frame: { transition }, progress }: Moment): { index: number; share: number } {
  let leftMs = progress < 1 ? progress * transition.durationMs : Infinity;
  let index = 0;
  for (const { durationMs } of transition.phases) {
    if (leftMs < durationMs) return { index, share: leftMs / durationMs };
    leftMs -= durationMs;
    index += 1;
  }
  return { index, share: 1 };
}

/** The frame whose state is in the picture: the one before, until the last phase changes it. */
export function shownFrame(moment: Moment): FrameData {
  const { before, frame } = moment;
  return before === null || phaseOf(moment) >= frame.transition.phases.length - 1 ? frame : before;
}

/** What moves at a moment. Pure, so that playing, scrubbing and video show the same pictures. */
export function motionOf(moment: Moment): Motion {
  const { transition, startMs, view } = moment.frame;
  const { index, share } = placeOf(moment);
  const phase = transition.phases[index];
  if (phase === undefined) {
    const { nowMs } = view;
    return {
      nowMs,
      elapsedMs: nowMs - startMs,
      pace: 'still',
      share,
    };
  }
  const nowMs = phase.fromMs + (phase.toMs - phase.fromMs) * share;
  return {
    nowMs,
    elapsedMs: nowMs - startMs,
    pace: phase.pace,
    share,
  };
}

/** The frame that a caption may tell: the one before, until the change to the next is plain to see. */
export function reachedFrame(moment: Moment): FrameData {
  const shown = shownFrame(moment);
  return shown === moment.frame && placeOf(moment).share < 0.5 ? (moment.before ?? shown) : shown;
}
