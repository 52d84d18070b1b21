<script lang="ts">
  import type { Internal } from '../../../core/internals';
  import type { Selection } from '../../../core/model';
  import { brokerOf } from '../../../core/view';
  import type { Moment } from '../../run/moment';
  import { motionOf } from '../../run/motion';
  import { shareUnchanged } from '../../run/structural-sharing';
  import type { Point } from '../../ui/layout/geometry';
  import { countdownMs, frameAt } from './layout/countdown';
  import { describeFrame } from './layout/describe';
  import { stageLayout } from './layout/layout';
  import { movingOf, shownFrame, stillOf } from './layout/scene';
  import StageDrawing from './StageDrawing.svelte';

  interface Props {
    readonly moment: Moment;
    /** Size in CSS pixels; the stage fills it. */
    readonly width: number;
    readonly height: number;
    /** The smallest type is 14 px times this. By default it follows from the size, and it shrinks if it must. */
    readonly scale?: number;
    readonly phone?: boolean;
    /** The internals to draw; none at the Basic level, unless the scenario is about them. */
    readonly internals?: readonly Internal[];
    readonly selection: Selection;
    /** `anchor` is the point of the viewport that was clicked, or the mark's place for the keyboard. */
    readonly onselect: (selection: Selection, anchor?: Point) => void;
    /** Moves the window of the logs to an offset, or back to their end; without it the mini-map is a picture. */
    readonly onwindow?: (offset?: number) => void;
  }
  const {
    moment,
    width,
    height,
    scale,
    phone = false,
    internals = [],
    selection,
    onselect,
    onwindow,
  }: Props = $props();

  /** What has not changed stays the same object, so its nodes are not touched. */
  const keep = shareUnchanged();

  const frame = $derived(moment.frame);
  const before = $derived(moment.before);
  const contents = $derived(
    keep('contents', {
      brokers: frame.view.brokers.map(({ brokerId }) => brokerId),
      hasController: frame.view.capabilities.controller,
      internals,
    }),
  );
  const layout = $derived(stageLayout({ width, height, scale, phone, ...contents }));
  const motion = $derived(motionOf(moment));
  const shown = $derived(shownFrame(moment, motion));
  const nowMs = $derived(countdownMs(moment, motion));
  const still = $derived(
    keep(
      'still',
      stillOf(
        nowMs === null || before === null ? shown : frameAt({ before, after: frame.view, nowMs }),
        layout,
      ),
    ),
  );
  const moving = $derived(keep('moving', movingOf({ moment, motion, layout, still })));

  /** Records turn solid as the sliding watermark passes them. */
  function solidBelow(brokerId: number): number {
    const sliding = moving.watermarks.find((each) => each.brokerId === brokerId);
    return Math.round(sliding?.offset ?? brokerOf(shown.view, brokerId)?.highWatermark ?? 0);
  }
</script>

<StageDrawing
  {layout}
  {still}
  {moving}
  description={describeFrame(frame)}
  {width}
  {height}
  {phone}
  {solidBelow}
  {selection}
  {onselect}
  {onwindow}
/>
