import type { FrameIndex } from '#core/ids';
import type { Frame } from '#engine/frame';
import { mostImportant } from '#engine/importance';
import { situationsOf } from '#engine/partitions/totals';
import { showsWholeCluster } from '#engine/playback/resting-flights';
import { type Stretch, isLiveAt, stretchTo, stillTrueIn } from '#engine/stretch';
import type { TrackHandle } from '#engine/track-handle';
import { firstSentence, paragraph, roundedDuration } from '#i18n/words';
import { clusterState as t } from '../messages/cluster-state';
import { type ClusterState, clusterStateAt } from './cluster-state';
import { captionOf } from './frame-answer';

/** The caption of a stretch: its most important event, or else the state that the cluster is in. */
export type Headline =
  | { readonly text: string; readonly frame: Frame; readonly state?: never }
  | { readonly text: string; readonly frame?: never; readonly state: ClusterState };

/** The headline of all that has happened in a stretch. */
export function headlineOf(track: TrackHandle, stretch: Stretch): Headline {
  const { importances, nowMs } = track.rows;
  const found = headlineFor(track, mostImportant(importances, stretch), stretch);
  const ms = (nowMs[stretch.to - 1] ?? 0) - (nowMs[stretch.from - 1] ?? Infinity);
  if (found.state === undefined || ms <= 0) return found;
  return { ...found, text: paragraph([found.text, t().quietFor(roundedDuration(ms))]) };
}

/** The headline at rest on a frame; null unless a command, or a lesson's step that begins at `from`, ends there. */
export function headlineAt(
  track: TrackHandle,
  frame: FrameIndex,
  from?: FrameIndex,
): Headline | null {
  if (from !== undefined) return headlineOf(track, { from, to: frame + 1 });
  if (track.lastFrameOf(track.stepOf(frame)) !== frame) return null;
  const stretch = stretchTo(track, frame);
  return isLiveAt(track, frame)
    ? headlineFor(track, stillTrueIn(track, stretch), stretch)
    : headlineOf(track, stretch);
}

/**
 * The next caption while a run plays; null keeps the current one. The replay of its last command tells the most important
 * event so far and never a state alone, so that what is being read when it ends is the caption at rest.
 */
export function playingCaption(track: TrackHandle, stretch: Stretch): string | null {
  const last = stretch.to - 1;
  const endsSoon = track.stepOf(last) === track.commands.length && !isLiveAt(track, last);
  const from = endsSoon ? Math.min(stretch.from, stretchTo(track, last).from) : stretch.from;
  const main = stillTrueIn(track, { ...stretch, from });
  return main === null && endsSoon ? null : headlineFor(track, main, stretch).text;
}

function headlineFor(track: TrackHandle, main: FrameIndex | null, { to }: Stretch): Headline {
  if (main === null) {
    const state = clusterStateAt(track, to - 1);
    return { text: state.text, state };
  }
  const frame = track.frame(main);
  const text = captionOf(track, frame);
  if (!isOutdated(track, frame, track.frame(to - 1))) return { text, frame };
  return { text: paragraph([firstSentence(text), clusterStateAt(track, to - 1).text]), frame };
}

/** A caption tells what happened, and then the ISR that came of it, which less important events may have changed since. */
function isOutdated(track: TrackHandle, event: Frame, pictured: Frame): boolean {
  const isrsOf = (frame: Frame, side: 'before' | 'after'): readonly string[] =>
    (showsWholeCluster(track) ? situationsOf(track, frame, side) : [frame[side]]).map(({ view }) =>
      view.partition.isr.join(),
    );
  const [before, now] = [isrsOf(event, 'before'), isrsOf(pictured, 'after')];
  return isrsOf(event, 'after').some((isr, at) => isr !== before[at] && isr !== now[at]);
}
