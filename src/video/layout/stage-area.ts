import type { RunInfo } from '../../worker/protocol';
import { phoneStageHeight } from '../../app/drawing/layout';
import { presentationScale, STAGE_SHARE } from '../../present/layout/audience-view';

/** The area of a video frame that holds the stage. */
export interface StageArea {
  /** Size of the stage in px: the upper part of the frame. */
  readonly width: number;
  readonly height: number;
  /** Scale of the stage. */
  readonly scale: number;
  /** Whether the frame is vertical, and has the phone's layout. */
  readonly phone: boolean;
  /** Pixels per unit, where the smallest widescreen display is 1280 by 720 units. */
  readonly unit: number;
}

/** A vertical frame: its width in units and in a phone's pixels, and the stage's share of its height. */
const VERTICAL = { units: 640, phoneWidth: 400, share: 0.68, shareAboveChart: 0.5 };

/** How a picture of so many px is divided. A video cannot scroll, so a vertical stage shrinks until the run fits. */
export function stageArea(
  { width, height }: { width: number; height: number },
  run: RunInfo | null,
): StageArea {
  if (height <= width) {
    const stage = { width, height: Math.round(height * STAGE_SHARE), phone: false };
    return {
      ...stage,
      scale: presentationScale(stage),
      unit: Math.min(width / 1280, height / 720),
    };
  }
  const stageHeight = Math.round(height * (run?.tryIt ? VERTICAL.shareAboveChart : VERTICAL.share));
  const needed = phoneStageHeight(run?.config.brokers.length ?? 3, run?.internals, run);
  return {
    width,
    height: stageHeight,
    phone: true,
    scale: Math.min(width / VERTICAL.phoneWidth, stageHeight / needed),
    unit: Math.min(width, (height * 9) / 16) / VERTICAL.units,
  };
}
