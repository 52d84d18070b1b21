/** The labels for the ISR's outline and for min.insync.replicas. Both stay left of the high watermark's flag. */
import { sum } from 'd3';
import { effectiveMinIsrOf, type FrameView } from '#core/view';
import { braces, series } from '#i18n/words';
import { bottomOf, rightOf } from '../../../ui/layout/geometry';
import t from '#texts/annotations';
import stage from '#texts/stage';
import { CONTROL, controlSize, type ControlPlace } from './controls';
import { describeIsr } from './describe';
import type { Emphasis } from './emphasis';
import { labelSize, type Label } from './labels';
import type { StageLayout, Lane } from './regions';
import { Room } from './room';
import { gapLabel } from './rows';
import { FLAG_OVERHANG } from './watermarks';

/** The space for labels on the top edge of the ISR's outline, up to the x coordinate `right`. */
export function isrRoom(layout: StageLayout, first: Lane | undefined, right: number): Room {
  const x = layout.cluster.x + layout.isrPadding + 2;
  return new Room(
    { x, width: right - x, ...gapLabel(layout, (first?.box ?? layout.cluster).y) },
    'left',
  );
}

/** The space for labels in the line of the offset numbers, up to the x coordinate `right`. */
export function rulerRoom(
  { cluster, rulerY, partitionBar, stacked }: StageLayout,
  right: number,
): Room {
  const x =
    partitionBar !== null && !stacked
      ? rightOf(partitionBar)
      : stacked
        ? cluster.x
        : cluster.x - 130;
  return new Room(
    { x: Math.max(2, x), y: rulerY - 10, width: right - Math.max(2, x), height: 20 },
    'right',
  );
}

/** The place for the min.insync.replicas buttons, in the line of the offset numbers. It does not move when the ISR changes. */
export function minimumPlace(layout: StageLayout, rulerX: number): ControlPlace | null {
  const { controls, stacked, scale, lanes, rows } = layout;
  if (controls?.hasMinimum !== true || stacked) return null;
  const height = controlSize(controls, scale);
  const box = rulerRoom(layout, rulerX).take({ width: 2 * height + CONTROL.minimum, height });
  const bottom = Math.min(bottomOf(box), (lanes[0]?.box.y ?? 0) - rows.labelledGap);
  return { key: 'isr', box: { ...box, y: Math.max(1, bottom - height) }, isFree: true };
}

/** The labels for the ISR and for min.insync.replicas. The line of the offset numbers is free up to `rulerX`. */
export function isrLabels(
  view: FrameView,
  layout: StageLayout,
  { emphasis, rulerX, hasControl }: { emphasis: Emphasis; rulerX: number; hasControl: boolean },
): readonly Label[] {
  const { withheld, lessonHighlights, added } = emphasis;
  const { isr } = view.partition;
  const minimum = effectiveMinIsrOf(view);
  const isShort = view.open && isr.length < minimum;
  // The ISR's full name is used only while the high watermark is hidden, because the moving flag would cover it.
  const isSpelledOut = withheld.includes('highWatermark');
  const first = layout.lanes.find(({ brokerId }) => isr.includes(brokerId)) ?? layout.lanes[0];
  const room = isrRoom(
    layout,
    first,
    isSpelledOut ? layout.epochX : layout.log.x - FLAG_OVERHANG - 4,
  );
  // The min ISR label must not move during a run, so the longest ISR decides. A lesson about the setting spells it out instead.
  const longest = [t().isr(series(view.partition.replicas)), t().minIsrShort(minimum)];
  const hasTag =
    !lessonHighlights.includes('minIsr') &&
    sum(longest, (text) => labelSize([{ text, bold: true }], 5).width) <= room.box.width;
  // A single broker id gets braces, because a bare number would read as a count.
  const listed = isr.length === 1 ? braces(isr) : series(isr);
  const members = view.open ? listed || stage().none : t().notSaved;
  const names = [
    ...(isSpelledOut ? [t().inSyncReplicas(members)] : []),
    t().isr(members),
    ...(isr.length > 1 ? [`ISR ${isr.join()}`, t().isr(t().brokerCount(isr.length))] : []),
    'ISR',
  ];
  const name = withheld.includes('isr')
    ? null
    : room.label({ tone: isShort ? 'bad' : 'accent', wordings: names.map((text) => [text]) });

  const tone = isShort ? 'bad' : added.includes('minIsr') ? 'accent' : 'ink2';
  const signed = (text: string) => [isShort ? `✗ ${text}` : text];
  const tag =
    name === null || !hasTag ? null : room.label({ tone, wordings: [[t().minIsrShort(minimum)]] });
  const wordings = [
    `min.insync.replicas = ${minimum}`,
    t().minIsr(minimum),
    t().minIsrShort(minimum),
  ];
  // In the stacked layout, the min ISR label is on the left, above the ISR's name and away from the offset numbers.
  const side = layout.stacked ? 'left' : 'right';
  const least =
    tag ?? rulerRoom(layout, rulerX).label({ tone, wordings: wordings.map(signed) }, side);
  return [
    ...(name === null
      ? []
      : [
          {
            ...name,
            key: 'isr',
            testId: 'isr-label',
            look: 'flag',
            tooltip: describeIsr(view),
          } as const,
        ]),
    ...(least === null || withheld.includes('minIsr') || hasControl
      ? []
      : [
          {
            ...least,
            lines: least.lines.map((line) => ({ ...line, bold: tone !== 'ink2' })),
            key: tag ? 'min-isr tag' : 'min-isr',
            testId: 'min-isr',
            look: tag ? 'tag' : 'plain',
            tooltip: t().minIsrTooltip(minimum),
          } as const,
        ]),
  ];
}
