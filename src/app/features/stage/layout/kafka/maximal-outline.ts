import type { FrameData } from '../../../../../worker/protocol';
import { enclosurePath } from '../enclosure';
import type { KafkaLayout } from './layout';

/** SVG path around whom the leader counts with, outside the ISR's own outline; null where both have the same members. */
export function maximalOutline({ view }: FrameData, layout: KafkaLayout): string | null {
  const { isr, maximalIsr } = view.partition;
  if (maximalIsr === null || maximalIsr.join() === isr.join()) return null;
  // Low lanes end close to the lower edge of the stage.
  const apart = layout.compact && !layout.phone ? 2.4 : 3.5;
  return enclosurePath(maximalIsr, { ...layout, pad: layout.pad + apart * layout.scale });
}
