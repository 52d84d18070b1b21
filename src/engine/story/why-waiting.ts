import type { FrameIndex } from '#core/ids';
import type { Selection } from '#core/model';
import { slice } from '#core/vector';
import type { WhyNot } from '#core/why-not';
import type { TrackHandle } from '../track-handle';

/** What the producers, or else the consumers, of the partition that `track` shows are waiting for after a frame. */
export function whyWaiting(
  track: TrackHandle,
  role: 'producer' | 'consumer',
  frame: FrameIndex,
): WhyNot | null {
  const { clients } = track.end.view;
  const names = (role === 'producer' ? clients?.producers : clients?.consumers) ?? [];
  const firstAnswer = (selections: readonly Selection[]): WhyNot | null =>
    selections.reduce<WhyNot | null>((found, one) => found ?? track.whyNotOf(frame, one), null);
  const ofClient = firstAnswer(names.map(({ name }) => ({ kind: 'client', role, name })));
  if (ofClient !== null || role === 'consumer') return ofClient;
  if (track.end.history.produceRequests.promises.size === 0) return null;
  const { promises } = track.frame(frame).after.history.produceRequests;
  const request = slice(promises).find(({ status }) => status === 'pending')?.request;
  return request === undefined ? null : firstAnswer([{ kind: 'request', request }]);
}
