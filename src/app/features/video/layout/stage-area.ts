import { presentationScale, STAGE_SHARE } from '../../present/layout/audience-view';

/** Where a picture of a film has its stage. */
export interface StageArea {
  /** Size of the stage in px: the upper part of the frame. */
  readonly width: number;
  readonly height: number;
  /** Scale of the stage. */
  readonly scale: number;
  /** Px of a unit, of which 1280 make the width and 720 the height of the smallest wide room. */
  readonly unit: number;
}

/** How a picture of so many px is divided. */
export function stageArea({ width, height }: { width: number; height: number }): StageArea {
  const stage = { width, height: Math.round(height * STAGE_SHARE) };
  return { ...stage, scale: presentationScale(stage), unit: Math.min(width / 1280, height / 720) };
}
