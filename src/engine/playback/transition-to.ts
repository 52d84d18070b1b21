import { isLive } from '../../core/command';
import type { Frame } from '../frame';
import type { TrackHandle } from '../track-handle';
import { liveWaitMs, waitMs } from './durations';
import { impliedTransition } from './implied-transition';
import { networkTransition } from './network-transition';
import type { Transition } from './transition';

/** How playback reaches a frame. It depends only on the run, and costs at most the replay of a few blocks. */
export function transitionTo(track: TrackHandle, frame: Frame): Transition {
  const wait = isLive(track.commands[frame.step - 1]) ? liveWaitMs : waitMs;
  if (frame.after.view.capabilities.network) return networkTransition(track, frame, wait);
  return impliedTransition(frame, track.impliedMessages(frame.index), wait);
}
