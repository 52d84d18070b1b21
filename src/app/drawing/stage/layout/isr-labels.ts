/** The name of the ISR's enclosure, and the minimum that it is compared with. */
import { effectiveMinIsrOf } from '#core/view';
import { braces, series } from '#i18n/words';
import { rightOf } from '../../../ui/layout/geometry';
import { annotations as t } from '../messages/annotations';
import { stage } from '../messages/stage';
import { describeIsr } from './describe';
import type { Emphasis } from './emphasis';
import { enclosurePadding } from './enclosure';
import type { LabelRequest } from './labels';
import type { StageLayout } from './layout';
import type { View } from './replicas';

export function isrLabels(view: View, layout: StageLayout, emphasis: Emphasis): LabelRequest[] {
  const { withheld } = emphasis;
  return [
    ...(withheld.includes('isr') ? [] : [isrLabel(view, layout, emphasis)]),
    ...(withheld.includes('minIsr') ? [] : [minIsrLabel(view, layout, emphasis)]),
  ];
}

function isTooSmall(view: View): boolean {
  return view.open && view.partition.isr.length < effectiveMinIsrOf(view);
}

/** On the enclosure's top edge. */
function isrLabel(view: View, layout: StageLayout, emphasis: Emphasis): LabelRequest {
  // The full name would be in the way of the sliding flag.
  const isSpelledOut = emphasis.withheld.includes('highWatermark');
  const { isr } = view.partition;
  const first = layout.lanes.find(({ brokerId }) => isr.includes(brokerId)) ?? layout.lanes[0];
  // A single number would read as a count.
  const listed = isr.length === 1 ? braces(isr) : series(isr);
  const members = view.open ? listed || stage().none : t().notSaved;
  const counted = isr.length > 3 ? [t().isr(t().brokerCount(isr.length))] : [];
  const tone = isTooSmall(view) ? 'bad' : 'accent';
  return {
    key: 'isr',
    testId: 'isr-label',
    tone,
    look: 'flag',
    tooltip: describeIsr(view),
    wordings: [
      ...(isSpelledOut ? [t().inSyncReplicas(members)] : []),
      ...(isr.length > 4 ? [] : [t().isr(members)]),
      ...counted,
      ...(isr.length > 4 || isr.length === 0
        ? []
        : [`ISR ${isr.length === 1 ? listed : isr.join(', ')}`]),
      'ISR',
    ].map((text) => [{ text, tone, bold: true }]),
    x: layout.cluster.x + (layout.head === 'badge' ? 58 : 12),
    rows: [(first?.box.y ?? 0) - Math.max(10, enclosurePadding(layout) + 1)],
    within: {
      min: layout.cluster.x + 10,
      max: isSpelledOut ? rightOf(layout.cluster) : layout.log.x,
    },
  };
}

/** In the row of the offsets. */
function minIsrLabel(view: View, layout: StageLayout, emphasis: Emphasis): LabelRequest {
  const minimum = effectiveMinIsrOf(view);
  const isShort = isTooSmall(view);
  const isNamed = isShort || emphasis.added.includes('minIsr');
  const tone = !isNamed ? 'ink2' : isShort ? 'bad' : 'accent';
  const texts = [`min.insync.replicas = ${minimum}`, t().minIsr(minimum)];
  return {
    key: 'min-isr',
    testId: 'min-isr',
    tone,
    look: 'plain',
    tooltip: t().minIsrTooltip(minimum),
    wordings: texts.map((text) => [{ text: isShort ? `✗ ${text}` : text, tone, bold: isNamed }]),
    x: layout.log.x - (layout.stacked ? 56 : 110),
    align: 1,
    rows: [layout.rulerY],
    within: { min: 2, max: layout.log.x + 10 },
  };
}
