import type { Hurry } from '#engine/playback/transition';

/**
 * What a `Player` plays: a run, a comparison or the events of an incident. Positions count frames from 0, and a fraction
 * is the progress of the transition to the next frame. Times are in ms at normal speed, and lists are in order.
 */
export interface Playable {
  readonly lastFrame: number;
  /** The position on screen. */
  readonly position: number;
  /** The position that was requested last. `position` follows once it is loaded. */
  readonly wanted: number;
  /** Changes when the frames are replaced, which ends a move through the old ones. */
  readonly generation?: number;
  /** The frames that Next and Back go to. */
  readonly stops: readonly number[];
  /** The frames at which Play holds, each for its `holdMs`. */
  readonly holds: readonly number[];
  /** Whether a pause completes the current transition. Otherwise it leaves messages where they are. */
  readonly pausesOnFrames?: boolean;
  /** The real time below which no speed shortens a hold together with the way to it. */
  readonly leastHoldMs?: number;
  /** Shows a position, clamped to the frames. Resolves once it is on screen, or has failed to load. */
  seek(position: number): Promise<void>;
  /** The playing time of the transition to a frame; null if the frame cannot be loaded. Only playing is hurried. */
  transitionMs(frame: number, isPlaying?: boolean): Promise<number | null>;
  /** Undefined where playing keeps a frame's own pace. */
  hurryAt?(frame: number): Promise<Hurry | undefined>;
  /** How long Play stays at one of `holds`, or at the start when it starts over. The way there took `playedMs`. Infinity pauses there. */
  holdMs(frame: number, playedMs: number): number;
  /** The frames that a step passes at once with this one, both inclusive; undefined if it is alone. */
  groupOf?(frame: number): { readonly first: number; readonly last: number } | undefined;
  /** With reduced motion, how long the frame on screen stays, if that is longer than `STILL_MS`. */
  stillMs?(): number;
}

/** The nearest of some ordered frames after or before a position. */
export function nearestFrame(
  frames: readonly number[],
  position: number,
  direction: -1 | 1,
): number | undefined {
  return direction === 1
    ? frames.find((frame) => frame > position)
    : frames.findLast((frame) => frame < position);
}
