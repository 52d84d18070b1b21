import type { FrameIndex } from '../../core/ids';
import { byImportance, IMPORTANCE, mostImportant } from '../../engine/importance';
import { notableFrames } from '../../engine/notable-frames';
import { groupAround } from '../../engine/partitions/frame-group';
import type { Stretch } from '../../engine/stretch';
import { frameAt, timeOf } from '../debrief/step';
import type { PlayedOut } from './play-out';

/** An event's picture is taken this much later, when the brokers have learned of it. */
const SETTLE_MS = 150;
const MOMENTS_MAX = 5;

export interface Moment extends Stretch {
  /** Its most important frame. */
  readonly main: FrameIndex;
}

/** The most important moments between the fault and the last frame. Of those with the same mark on one broker, only the first counts. */
export function momentsOf({ track, faultEnd }: PlayedOut): readonly Moment[] {
  const { importances, marks, subjects } = track.rows;
  const moments = new Map<string, Moment>();
  let to = faultEnd + 1;
  const notable = notableFrames(track.rows);
  const changes = notable.filter((frame) => (importances[frame] ?? 0) >= IMPORTANCE.isr);
  for (const from of notable) {
    if (from < to) continue;
    // A moment holds one change, so that a loss does not hide the election before it.
    const { last } = groupAround(track, changes.find((frame) => frame >= from) ?? from);
    const next = changes.find((frame) => frame > last) ?? Infinity;
    to = Math.min(next, track.frameCount - 1, frameAt(track, timeOf(track, from) + SETTLE_MS) + 1);
    const main = mostImportant(importances, { from, to }, IMPORTANCE.fault);
    if (main === null) continue;
    const key = [marks[main], subjects[main]].join();
    if (!moments.has(key)) moments.set(key, { from, to, main });
  }
  return [...moments.values()]
    .map((moment) => ({ ...moment, importance: importances[moment.main] ?? IMPORTANCE.idle }))
    .sort(byImportance)
    .slice(0, MOMENTS_MAX)
    .sort((one, other) => one.from - other.from);
}
