import type { Frame } from '../track';
import type { TrackHandle } from '../track-handle';
import { impliedTransition } from './implied-transition';
import { networkTransition } from './network-transition';
import type { Transition } from './transition';

/** How playback reaches a frame. It depends only on the run, and costs at most the replay of a few blocks. */
export function transitionTo(track: TrackHandle, frame: Frame): Transition {
  if (frame.after.view.capabilities.network) return networkTransition(track, frame);
  return impliedTransition(frame, track.impliedMessages(frame.step));
}
