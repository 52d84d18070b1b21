import { firstIndex } from '../../core/first-index';
import { rejectionOf } from '../../core/flight';
import type { FrameIndex } from '../../core/ids';
import type { FramedTransition } from '../../core/message-transition';
import type { ClusterView, MessageView } from '../../core/view';
import { isDelayed } from '../is-delayed';
import type { Frame } from '../frame';
import type { TrackHandle } from '../track-handle';
import { faultyLinkOf, stateOf } from './route';

/** Requests that processes repeat for as long as they run, and their responses. */
const ROUTINE = /^(Fetch|ListOffsets|Heartbeat|BrokerRegistration)(Reply)?$/;

/** `pacing` messages are drawn and slow playback down. `passing` messages are only drawn. */
export type Prominence = 'pacing' | 'passing';

/**
 * The messages that are drawn on the way to a frame, by id. `travels` is what happens to messages on that way.
 * A long wait can hold thousands of heartbeats and empty fetches, but the result grows only with the number of frames.
 */
export function foregroundOf(
  track: TrackHandle,
  frame: Frame,
  travels: readonly FramedTransition[],
): ReadonlyMap<number, Prominence> {
  const { index, event, before, after } = frame;
  const shown = new Map<number, Prominence>();
  const atAFrame = new Set<number>();
  for (const { view } of [before, after]) {
    for (const message of view.messages) {
      const { id } = message;
      atAFrame.add(id);
      const matters =
        !isRoutine(message) || rejectionOf(message) !== null || hasEffect(track, index, message);
      if (matters || (event.type === 'MessageChanged' && event.message === id)) {
        shown.set(id, 'pacing');
      } else if (!shown.has(id) && isObstructed(message, view)) shown.set(id, 'passing');
    }
  }
  // Of the messages that come and go between two frames without an effect, a retry adds nothing to the first.
  const routes = new Set<string>();
  for (const { message, change } of travels) {
    const { id, kind, from, to } = message;
    if (change !== 'sent' || atAFrame.has(id)) continue;
    if (hasEffect(track, index, message)) shown.set(id, 'pacing');
    else if (!isRoutine(message) || isLostFetch(message, before.view)) {
      const route = `${kind} ${from} ${to}`;
      if (!routes.has(route)) shown.set(id, 'pacing');
      routes.add(route);
    }
  }
  return shown;
}

/** Whether a message is of the kind that processes repeat while nothing happens. */
export function isRoutine({ kind, summary, background }: MessageView): boolean {
  if (background === true) return true;
  const hasNews = summary.says === 'diverging' || (summary.says === 'reply' && summary.count > 0);
  return ROUTINE.test(kind) && !hasNews;
}

function isLostFetch(message: MessageView, view: ClusterView): boolean {
  return message.summary.says === 'fetchFrom' && faultyLinkOf(message, view)?.state === 'cut';
}

function isObstructed(message: MessageView, view: ClusterView): boolean {
  return (
    isDelayed(message, view.nowMs) ||
    faultyLinkOf(message, view) !== undefined ||
    stateOf(view, message.to) === 'paused'
  );
}

/** Whether a frame comes of a message. A fetch that is still in flight at the end of the run may yet cause one. */
function hasEffect(track: TrackHandle, index: FrameIndex, message: MessageView): boolean {
  const { nowMs } = track.rows;
  const dueMs = message.dueMs ?? 0;
  const due = firstIndex(index, nowMs.length, (frame) => (nowMs[frame] ?? 0) >= dueMs);
  const past = firstIndex(due, nowMs.length, (frame) => (nowMs[frame] ?? 0) > dueMs);
  for (const frame of [index, due, past]) {
    const from = Math.min(frame, nowMs.length - 1);
    const known = track.traffic({ from, to: from + 1 }).effects.get(message.id);
    if (known !== undefined) return known;
  }
  return message.summary.says === 'fetchFrom';
}
