/** What the picture of a step shows, and which of its frames are its chain. */
import { firstIndex } from '#core/first-index';
import { endsOf, errorIn, isFetch, isResponse, type Flight } from '#core/flight';
import type { FrameIndex } from '#core/ids';
import { highlightOfMessage, type Highlight } from '#core/subject';
import type { TrackHandle } from '../track-handle';
import { SCENE_MS } from './divide';
import type { Rejection, StepKind, StoryStep } from './step';

/** The first highlight gets the halo. A kind without an entry has the highlights of its event. */
const HIGHLIGHTS: Partial<Record<StepKind, readonly Highlight[]>> = {
  commit: ['highWatermark', 'produce', 'fetch', 'fetchResponse'],
  stall: ['highWatermark', 'lag', 'produce', 'fetch', 'fetchResponse', 'network'],
  advance: ['highWatermark', 'fetch', 'fetchResponse'],
  twoLeaders: ['leaderEpoch', 'network'],
  election: ['leaderEpoch', 'controller', 'metadata', 'heartbeats'],
  stepDown: ['leaderEpoch', 'metadata'],
  leaderless: ['controller', 'leaderEpoch', 'heartbeats'],
  loss: ['producer', 'truncation'],
  truncation: ['truncation', 'fetch', 'fetchResponse'],
};

export function highlightsOfStep(track: TrackHandle, { main }: StoryStep): readonly Highlight[] {
  const { kind, event, rejection } = main;
  const own = track.subjectOf(event).highlights;
  if (rejection !== undefined) return [rejection.request, ...highlightsOfError(rejection.error)];
  if (event.type === 'PartitionChanged' && (kind === 'shrink' || kind === 'expand'))
    return event.cause === 'alterPartition'
      ? ['isr', 'alterPartition']
      : ['isr', 'heartbeats', 'metadata'];
  return event.type === 'LogTruncated' && event.cause === 'lostLog'
    ? own
    : (HIGHLIGHTS[kind] ?? own);
}

export function highlightsOfError(error: string): readonly Highlight[] {
  if (error.startsWith('NOT_ENOUGH_REPLICAS')) return ['isr', 'minIsr'];
  if (error === 'KAFKA_STORAGE_ERROR') return ['logDirs'];
  if (/SEQUENCE|PRODUCER/.test(error)) return ['sequenceNumbers'];
  return error.endsWith('_LEADER_EPOCH') ? ['leaderEpoch'] : [];
}

/** The first frame of the scene that leads to a step's main event. Between a proposal and a late response, other things happen. */
export function sceneStartOf(track: TrackHandle, { from, main }: StoryStep): FrameIndex {
  const { nowMs } = track.inPartition(null).rows;
  const sinceMs = main.after.view.nowMs - SCENE_MS;
  return firstIndex(from, main.frame, (frame) => (nowMs[frame] ?? 0) >= sinceMs);
}

/** Whether a frame is a part of the step's own chain, and not other traffic or a repeat. */
export function isInChain(track: TrackHandle, step: StoryStep, frame: FrameIndex): boolean {
  const isKey = frame === step.to || step.keyEvents.some((each) => each.frame === frame);
  return isKey || (frame >= sceneStartOf(track, step) && frame <= step.shownAt);
}

/** What a picture may show of its messages. */
export interface Focus {
  /** Of the messages that move, only those on these highlights. Null allows all. */
  readonly highlights: readonly Highlight[] | null;
  /** The one kind of rejection that may be seen. Without a request, any with that error. */
  readonly rejection: (Pick<Rejection, 'error'> & Partial<Rejection>) | null;
  /** How many requests have been rejected in that way, including those whose responses have arrived. */
  readonly rejected?: number;
}

/** The flights that are in focus. Like requests become one with a count, so no two rejections are ever seen at once. */
export function focused(
  flights: readonly Flight[],
  { highlights, rejection, rejected = 1 }: Focus,
): readonly Flight[] {
  const shown = new Map<string, Flight>();
  for (const flight of flights) {
    const { key, message, state, progress, check } = flight;
    const error = errorIn(message) ?? check?.error ?? null;
    const request = requestOf(flight);
    const isRejected = error !== null && error !== 'NEW_LEADER_ELECTED';
    const stands = state === 'waiting' || state === 'held' || state === 'lost';
    const isShown = isRejected
      ? error === rejection?.error && request === (rejection.request ?? request)
      : stands || (highlights?.includes(highlightOfMessage(message)) ?? true);
    if (!isShown) continue;
    const isAlike = request === 'produce' && !isResponse(message);
    const place = `${message.from} ${message.to} ${state} ${progress}`;
    const pile = isRejected ? 'rejected' : isAlike ? place : key;
    const first = shown.get(pile);
    // Two equal epochs say nothing about a change of the ISR.
    const quiet =
      check?.error === null ? { ...flight, check: { ...check, comparison: null } } : flight;
    shown.set(pile, first === undefined ? quiet : { ...first, count: (first.count ?? 1) + 1 });
  }
  const failed = shown.get('rejected');
  if (failed !== undefined && rejected > (failed.count ?? 1))
    shown.set('rejected', { ...failed, count: rejected });
  return [...shown.values()];
}

function requestOf({ message }: Flight): Highlight {
  if (!isFetch(message)) return highlightOfMessage(message);
  return endsOf(message).requester === 'client' ? 'read' : 'fetch';
}
