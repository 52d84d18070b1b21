import type { Gap } from '#worker/protocol/index';
import { durationText } from '../../../ui/layout/duration';
import t from '#texts/timeline';
import { firstThatFits } from './layout';
import type { FrameScale } from './scale';

/** Cluster time between two frames in which nothing happens. It takes no width, so a mark shows where it is. */
export interface IdleMark extends Gap {
  readonly x: number;
  /** Its duration, or null if that does not fit before the next mark. */
  readonly label: string | null;
  readonly description: string;
}

/** The least distance between two marks, in px. */
const SPACING = 12;

/** The marks in order. Of two that would touch, the longer idle time keeps its mark. */
export function idleMarks(gaps: readonly Gap[], scale: FrameScale): readonly IdleMark[] {
  const kept: Gap[] = [];
  for (const gap of gaps.toSorted((one, other) => other.ms - one.ms)) {
    const x = scale.start(gap.frame);
    const isFree = kept.every(({ frame }) => Math.abs(x - scale.start(frame)) >= SPACING);
    if (isFree) kept.push(gap);
  }
  kept.sort((one, other) => one.frame - other.frame);
  return kept.map(({ frame, ms }, index) => {
    const x = scale.start(frame);
    const room = scale.start(kept[index + 1]?.frame ?? scale.frames) - x - SPACING;
    const duration = durationText(ms);
    const label = firstThatFits([duration], room);
    return { frame, ms, x, label, description: t().idleTime(duration, frame) };
  });
}
