import { range } from 'd3';
import type { BrokerId } from '#core/ids';
import {
  laneOf,
  READABLE_SCALE,
  stageLayout,
  stageScale,
  type StageSize,
} from '#app/drawing/layout';
import { clamp, grow, type Box } from '#app/ui/layout/geometry';

/** The stage on a 1280x720 screen. It is just high enough for six brokers at `PROJECTOR_SCALE`. */
export const PROJECTOR_STAGE = { width: 1280, height: 520 } as const;
/** The stage's share of the screen's height. The caption has the rest. */
export const STAGE_SHARE = PROJECTOR_STAGE.height / 720;
/** Beside a chart, the cards go above and below the brokers. They get the line above the caption. */
export const TRY_STAGE_SHARE = 548 / 720;
/** Enlarges the stage's smallest type from 14 px to 20 px. */
const PROJECTOR_SCALE = 20 / 14;
/** What a zoom shows around a lane, in the stage's units: its flag and its labels. */
const ZOOM_MARGIN = 32;
const HEIGHT_STEP = 2;

/** The scale of a stage of this size in pixels. It has no limits, so that all screens of one shape look alike. */
export function presentationScale(size: Pick<StageSize, 'width' | 'height' | 'phone'>): number {
  if (size.phone === true) return stageScale(size);
  const { width, height } = PROJECTOR_STAGE;
  return PROJECTOR_SCALE * Math.min(size.width / width, size.height / height);
}

/**
 * The height in pixels of a stage on a small screen. The stage fits its room as long as its type stays readable, and scrolls
 * beyond that. `fullHeight` is what it needs with its cards at a scale of 1.
 */
export function readableHeight(room: StageSize, fullHeight: number): number {
  // A stage without any room has only its lanes, at their least height.
  const needed = room.keepsScale === true ? stageLayout({ ...room, height: 0 }).height : fullHeight;
  const most = Math.max(room.height, needed * READABLE_SCALE);
  const isReadable = (height: number): boolean => {
    const { scale, hasCards } = stageLayout({ ...room, height });
    return scale >= READABLE_SCALE && (hasCards || room.keepsScale === true);
  };
  // The rows fill any height that they get, so they get no more than they need.
  return range(room.height, most, HEIGHT_STEP).find(isReadable) ?? most;
}

/** Where the stage is moved, in px, after it was made so many times larger. */
export interface Zoom {
  readonly times: number;
  readonly x: number;
  readonly y: number;
}

const WHOLE: Zoom = { times: 1, x: 0, y: 0 };

/**
 * How a box of the stage fills what is seen of it, `seen` of its height, as far as it goes without leaving its edges; at
 * most three times.
 */
export function zoomTo(
  box: Box,
  { width, height, seen = height }: { width: number; height: number; seen?: number },
): Zoom {
  const times = clamp(Math.min(width / box.width, seen / box.height), { min: 1, max: 3 });
  const middle = (from: number, size: number, all: number, room: number): number =>
    clamp(room / 2 - (from + size / 2) * times, { min: room - all * times, max: 0 });
  return {
    times,
    x: middle(box.x, box.width, width, width),
    y: middle(box.y, box.height, height, seen),
  };
}

/** The zoom onto one broker's lane. For null or an unknown broker, it shows the whole stage. */
export function brokerZoom(
  given: StageSize & {
    /** The visible part of the height, if the stage scrolls. */
    readonly seen?: number;
    readonly broker: BrokerId | null;
  },
): Zoom {
  if (given.broker === null || given.width === 0 || given.height === 0) return WHOLE;
  const layout = stageLayout(given);
  const lane = laneOf(layout, given.broker);
  if (lane === undefined) return WHOLE;
  const { x, y, width, height } = grow(lane.box, ZOOM_MARGIN);
  const { scale } = layout;
  return zoomTo(
    { x: x * scale, y: y * scale, width: width * scale, height: height * scale },
    given,
  );
}
