import type { FrameData } from '../../../../worker/protocol';
import { enclosurePath } from '../enclosure';
import type { KafkaLayout } from './layout';

/** SVG path around whom the leader counts with, outside the ISR's own outline; null where both have the same members. */
export function maximalOutline({ view }: FrameData, layout: KafkaLayout): string | null {
  const { isr, maximalIsr } = view.partition;
  if (maximalIsr === null || maximalIsr.join() === isr.join()) return null;
  return enclosurePath(maximalIsr, { ...layout, pad: layout.pad + 3.5 * layout.scale });
}
