import { presentationScale, STAGE_SHARE } from '../../present/layout/audience-view';

/** The area of a video frame that holds the stage. */
export interface StageArea {
  /** Size of the stage in px: the upper part of the frame. */
  readonly width: number;
  readonly height: number;
  /** Scale of the stage. */
  readonly scale: number;
  /** Pixels per unit, where the smallest widescreen display is 1280 by 720 units. */
  readonly unit: number;
}

/** How a picture of so many px is divided. */
export function stageArea({ width, height }: { width: number; height: number }): StageArea {
  const stage = { width, height: Math.round(height * STAGE_SHARE) };
  return { ...stage, scale: presentationScale(stage), unit: Math.min(width / 1280, height / 720) };
}
