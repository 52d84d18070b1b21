import { firstIndex } from '#core/first-index';
import type { FrameIndex } from '#core/ids';
import { journeysIn } from './journeys';
import type { Journey } from './journey';
import type { TrackHandle } from './track-handle';

/**
 * The journey of a message to its end; null when there is none, or it is on its way at the end of the run. Ids ascend in
 * the order of sending, so both ends are found by halving: few blocks are replayed, however long the run.
 */
export function findJourney(track: TrackHandle, id: number): Journey | null {
  const { frameCount } = track;
  const sent = sentAt(track, id);
  const gone = firstIndex(sent, frameCount, (frame) =>
    track.frame(frame).after.view.messages.every((message) => message.id !== id),
  );
  if (gone === frameCount) return null;
  const range = { from: gone, to: gone + 1 };
  const found = journeysIn(track, range, track.frames(range)).find((one) => one.id === id);
  // Of a sending before the range only the time is known there.
  return found === undefined ? null : { ...found, sent: { ...found.sent, frame: sent } };
}

/** The first frame by which a message is sent. */
export function sentAt(track: TrackHandle, id: number): FrameIndex {
  return firstIndex(0, track.frameCount, (frame) => firstSentAfter(track, frame) > id);
}

/** Id of the first message that is not sent yet at a frame; Infinity when none follows. */
function firstSentAfter(track: TrackHandle, after: FrameIndex): number {
  for (let from = after + 1; from < track.frameCount;) {
    const { travels } = track.traffic({ from, to: from + 1 });
    const found = travels.find(({ change, frame }) => change === 'sent' && frame > after);
    if (found !== undefined) return found.message.id;
    from = Math.max(from + 1, travels.at(-1)?.frame ?? 0);
  }
  return Infinity;
}
