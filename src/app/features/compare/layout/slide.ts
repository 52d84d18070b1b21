import type { ComparisonInfo } from '#worker/protocol/index';
import { stageColumns } from '../../../drawing/layout';

/** Heights in the units of a 1280x720 screen. */
export const SLIDE_NAME_HEIGHT = 40;
const BAND_HEIGHT = 122;
/** Enlarges the stage's smallest type from 14 px to 20 px. */
const PROJECTOR_SCALE = 20 / 14;

/** How a presentation or video frame is divided. On a screen that is higher than wide, the stages are stacked. */
export function slideLayout({ width, height }: { width: number; height: number }) {
  const isStacked = height > width;
  // The smallest type is 20 units, and stays at 13 px or more on a phone.
  const unit = isStacked ? Math.max(0.65, width / 900) : Math.min(width / 1280, height / 720);
  const bandHeight = (isStacked ? BAND_HEIGHT + 70 : BAND_HEIGHT) * unit;
  const stage = {
    width: Math.floor(isStacked ? width : (width - 2) / 2),
    height: Math.floor((height - bandHeight) / (isStacked ? 2 : 1) - SLIDE_NAME_HEIGHT * unit),
    scale: PROJECTOR_SCALE * unit,
  };
  return { isStacked, unit, bandHeight, stage };
}

/** How many offsets to request for two stages of one size. */
export function columnsFor(
  { sides }: ComparisonInfo,
  stage: { width: number; height: number; scale?: number },
): number {
  return Math.max(...sides.map(({ brokers }) => stageColumns({ ...stage, brokers })));
}
