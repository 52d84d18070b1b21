import type { PlayingAxis } from '#engine/frame-times';
import { durationText } from '../../../ui/layout/duration';
import t from '#texts/timeline';
import { firstThatFits } from './layout';
import type { FrameScale } from './scale';

/** A part of a playing axis in which the cluster's clock runs fast. */
export interface FastForwardMark {
  readonly x: number;
  readonly width: number;
  readonly label: string | null;
  readonly description: string;
}

/** The px that the arrows before a label take. */
const ARROWS_WIDTH = 18;

export function fastForwardMarks(
  { fastForwards }: PlayingAxis,
  scale: FrameScale,
): readonly FastForwardMark[] {
  return fastForwards.map(({ from, to, ms }) => {
    const x = scale.center(from);
    const width = scale.center(to) - x;
    const duration = durationText(Math.round(ms));
    const label = firstThatFits([duration], width - ARROWS_WIDTH);
    return { x, width, label, description: t().fastForwarded(duration) };
  });
}
