/** The name of the ISR's enclosure, and the minimum that it is compared with. */
import { effectiveMinIsrOf } from '../../../../core/view';
import { series } from '../../../../i18n/words';
import { rightOf, type Box } from '../../../ui/layout/geometry';
import { annotations as t } from '../messages/annotations';
import { stage } from '../messages/stage';
import { squeezed } from './aisles';
import { crownBox, type Crown } from './crown';
import { describeIsr } from './describe';
import { recedes, type Emphasis } from './emphasis';
import { enclosurePadding } from './enclosure';
import { centerOf, type LabelRequest } from './labels';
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
  const receded = recedes(emphasis, 'isr');
  // The full name would be in the way of the sliding flag.
  const isSpelledOut = emphasis.withheld.includes('highWatermark');
  const { isr } = view.partition;
  const first = layout.lanes.find(({ brokerId }) => isr.includes(brokerId)) ?? layout.lanes[0];
  const members = view.open ? series(isr) || stage().none : t().notSaved;
  const counted = isr.length > 3 ? [t().isr(t().brokerCount(isr.length)), 'ISR'] : [];
  const tone = receded ? 'ink2' : isTooSmall(view) ? 'bad' : 'accent';
  return {
    key: 'isr',
    testId: 'isr-label',
    tone,
    look: 'tag',
    tooltip: describeIsr(view),
    wordings: [
      ...(isSpelledOut ? [t().inSyncReplicas(members)] : []),
      t().isr(members),
      ...counted,
    ].map((text) => [{ text, tone, bold: !receded }]),
    x: layout.cluster.x + 12,
    rows: [(first?.box.y ?? 0) - Math.max(9, enclosurePadding(layout))],
    within: { min: layout.cluster.x + 10, max: rightOf(layout.cluster) },
  };
}

/** In the row of the offsets. */
function minIsrLabel(view: View, layout: StageLayout, emphasis: Emphasis): LabelRequest {
  const minimum = effectiveMinIsrOf(view);
  const isShort = isTooSmall(view);
  const isNamed = !recedes(emphasis, 'minIsr') && (isShort || emphasis.isFocused);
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

/** The ISR's label moves with the enclosure's top edge, and shrinks as it passes the names of the brokers. */
export function slidingLabelBox(
  box: Box,
  { enclosureShift: shift = 0, crown }: { enclosureShift?: number; crown?: Crown | null },
  solids: readonly Box[],
): Box {
  if (shift === 0) return box;
  const others = solids.filter(({ x, y }) => x !== box.x || y !== box.y);
  return squeezed(
    centerOf({ ...box, y: box.y + shift }),
    box,
    crown ? [...others, crownBox(crown)] : others,
  );
}
