/** The camera moves in on a comparison or a truncation as it begins, and then back out. It never moves otherwise. */
import type { Detail } from '../../app/drawing/parts';
import { clamp, phase, type Box } from '../../app/ui/layout/geometry';
import type { Ms } from '../../core/ids';
import type { Shot } from './script';

const MOVE_MS = 900;
/** A shorter close-up would only be a jolt. After the longest, the viewer needs the whole stage again. */
const CLOSE_UP_MS = { min: 1_000, max: 5_000 };
const BETWEEN_MS = 2_500;
/** The camera starts back this early, so that the effect is seen. */
const EARLY_MS = 400;
/** The share of the stage's width and height that a close-up shows at least, and that it adds around its detail. */
const SHARE_MIN = 0.58;
const MARGIN = 0.1;

/** What the camera shows at each time of a video, in shares of the stage; undefined for all of it. */
export function cameraOf(shots: readonly Shot[]): (ms: Ms) => Box | undefined {
  const details: { fromMs: Ms; toMs: Ms; box: Detail }[] = [];
  let nowMs = 0;
  for (const { ms, detail } of shots) {
    const last = details.at(-1);
    if (last?.toMs === nowMs && last.box.key === detail?.key) last.toMs += ms;
    else if (detail !== undefined) details.push({ fromMs: nowMs, toMs: nowMs + ms, box: detail });
    nowMs += ms;
  }
  const closeUps: typeof details = [];
  for (const { fromMs, toMs, box } of details)
    if (
      toMs - fromMs >= CLOSE_UP_MS.min &&
      fromMs - (closeUps.at(-1)?.toMs ?? -Infinity) >= BETWEEN_MS
    )
      closeUps.push({ fromMs, toMs: Math.min(toMs - EARLY_MS, fromMs + CLOSE_UP_MS.max), box });
  return (ms) => {
    const found = closeUps.find(({ fromMs, toMs }) => fromMs - MOVE_MS < ms && ms < toMs + MOVE_MS);
    if (found === undefined) return undefined;
    const { fromMs, toMs, box } = found;
    const closeness = phase(Math.min(ms - fromMs, toMs - ms), { from: -MOVE_MS, to: 0 });
    const share = clamp(Math.max(box.width, box.height) + MARGIN, { min: SHARE_MIN, max: 1 });
    const edgeOf = (middle: number): number =>
      closeness * clamp(middle - share / 2, { min: 0, max: 1 - share });
    const size = 1 - closeness * (1 - share);
    return {
      x: edgeOf(box.x + box.width / 2),
      y: edgeOf(box.y + box.height / 2),
      width: size,
      height: size,
    };
  };
}
