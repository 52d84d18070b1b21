/** The name of the ISR's enclosure, and the minimum that it is compared with. Both stay left of the high watermark's flag. */
import { sum } from 'd3';
import { effectiveMinIsrOf, type FrameView } from '#core/view';
import { braces, series } from '#i18n/words';
import { bottomOf, rightOf } from '../../../ui/layout/geometry';
import t from '#messages/annotations';
import stage from '#messages/stage';
import { CONTROL, controlSize, type ControlPlace } from './controls';
import { describeIsr } from './describe';
import type { Emphasis } from './emphasis';
import { labelSize, type Label } from './labels';
import type { StageLayout, Lane } from './regions';
import { Room } from './room';
import { gapLabel } from './rows';
import { FLAG_OVERHANG } from './watermarks';

/** The room on the enclosure's top edge, up to `right`. */
export function isrRoom(layout: StageLayout, first: Lane | undefined, right: number): Room {
  const x = layout.cluster.x + layout.isrPadding + 2;
  return new Room(
    { x, width: right - x, ...gapLabel(layout, (first?.box ?? layout.cluster).y) },
    'left',
  );
}

/** The room in the line of the offsets, up to `right`. */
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

/** The place of the minimum's buttons: in the line of the offsets, above the ISR's name. It stays there when the ISR changes. */
export function minimumPlace(layout: StageLayout, rulerX: number): ControlPlace | null {
  const { controls, stacked, scale, lanes, rows } = layout;
  if (controls?.hasMinimum !== true || stacked) return null;
  const height = controlSize(controls, scale);
  const box = rulerRoom(layout, rulerX).take({ width: 2 * height + CONTROL.minimum, height });
  const bottom = Math.min(bottomOf(box), (lanes[0]?.box.y ?? 0) - rows.labelledGap);
  return { key: 'isr', box: { ...box, y: Math.max(1, bottom - height) }, isFree: true };
}

/** `rulerX` is where the line of the offsets is free up to. */
export function isrLabels(
  view: FrameView,
  layout: StageLayout,
  { emphasis, rulerX, hasControl }: { emphasis: Emphasis; rulerX: number; hasControl: boolean },
): readonly Label[] {
  const { withheld, lessonHighlights, added } = emphasis;
  const { isr } = view.partition;
  const minimum = effectiveMinIsrOf(view);
  const isShort = view.open && isr.length < minimum;
  // The full name would be in the way of the sliding flag.
  const isSpelledOut = withheld.includes('highWatermark');
  const first = layout.lanes.find(({ brokerId }) => isr.includes(brokerId)) ?? layout.lanes[0];
  const room = isrRoom(
    layout,
    first,
    isSpelledOut ? layout.epochX : layout.log.x - FLAG_OVERHANG - 4,
  );
  // The minimum keeps one place in a run. A lesson about it gives its full name, in the line of the offsets.
  const longest = [t().isr(series(view.partition.replicas)), t().minIsrShort(minimum)];
  const hasTag =
    !lessonHighlights.includes('minIsr') &&
    sum(longest, (text) => labelSize([{ text, bold: true }], 5).width) <= room.box.width;
  // A single number would read as a count.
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
  // On a narrow stage the minimum stands above the ISR's name, and apart from the offsets.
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
