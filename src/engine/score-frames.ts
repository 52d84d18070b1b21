import { firstIndex } from '../core/first-index';
import type { FrameIndex } from '../core/ids';
import { SCORE_COUNTS, type Scoreboard, type ScoreCount } from '../core/scoreboard';

/** For each count of the scoreboard, the frames at which it changed and its values there, in order. */
export type ScoreChanges = Readonly<Record<ScoreCount, { frames: FrameIndex[]; values: number[] }>>;

function byCount(make: (count: ScoreCount) => ScoreChanges[ScoreCount]): ScoreChanges {
  return Object.fromEntries(SCORE_COUNTS.map((count) => [count, make(count)])) as ScoreChanges;
}

export function noScoreChanges(): ScoreChanges {
  return byCount(() => ({ frames: [], values: [] }));
}

export function addScore(changes: ScoreChanges, frame: FrameIndex, scoreboard: Scoreboard): void {
  for (const count of SCORE_COUNTS) {
    const { frames, values } = changes[count];
    if (scoreboard[count] === (values.at(-1) ?? 0)) continue;
    frames.push(frame);
    values.push(scoreboard[count]);
  }
}

function changesBefore(frames: readonly FrameIndex[], end: FrameIndex): number {
  return firstIndex(0, frames.length, (index) => (frames[index] ?? end) >= end);
}

/** The changes before frame `end`, as a copy. */
export function scoreChangesUpTo(changes: ScoreChanges, end: FrameIndex): ScoreChanges {
  return byCount((count) => {
    const { frames, values } = changes[count];
    const length = changesBefore(frames, end);
    return { frames: frames.slice(0, length), values: values.slice(0, length) };
  });
}

/** Drops the changes from frame `end` on. */
export function truncateScoreChanges(changes: ScoreChanges, end: FrameIndex): void {
  for (const { frames, values } of Object.values(changes)) {
    frames.length = changesBefore(frames, end);
    values.length = frames.length;
  }
}

/**
 * The newest `limit` frames at which a count rose, up to and including frame `upTo`, oldest first. For `outages`, these
 * are the first frames at which a wait was long enough to count.
 */
export function framesBehind(
  changes: ScoreChanges,
  count: ScoreCount,
  { upTo, limit }: { upTo: FrameIndex; limit: number },
): readonly FrameIndex[] {
  const { frames, values } = changes[count];
  const found: FrameIndex[] = [];
  for (let at = changesBefore(frames, upTo + 1) - 1; at >= 0 && found.length < limit; at -= 1) {
    if ((values[at] ?? 0) > (values[at - 1] ?? 0)) found.push(frames[at] ?? 0);
  }
  return found.reverse();
}
