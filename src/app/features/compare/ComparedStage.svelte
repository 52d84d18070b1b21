<script lang="ts">
  import type { Internal } from '../../../core/internals';
  import type { Difference } from '../../../engine/comparison/difference';
  import type { Moment } from '../../run/moment';
  import { Stage } from '../../drawing';
  import { stageLayout } from '../../drawing/layout';
  import { differenceBoxes } from './layout/marks';

  /** The stage of one of two runs, with a ring around what differs. Nothing on it can be selected. */
  interface Props {
    readonly moment: Moment;
    readonly width: number;
    readonly height: number;
    readonly scale: number;
    readonly internals: readonly Internal[];
    readonly difference: Difference | null;
  }
  const { moment, width, height, scale, internals, difference }: Props = $props();
  const NOTHING = { kind: 'frame' } as const;

  const marks = $derived.by(() => {
    if (difference === null) return null;
    // A run that is partway to its next frame still shows the state before it.
    const frame = moment.progress < 1 ? (moment.before ?? moment.frame) : moment.frame;
    const brokers = frame.view.brokers.map(({ brokerId }) => brokerId);
    const hasController = frame.view.capabilities.controller;
    const layout = stageLayout({ width, height, scale, brokers, hasController, internals });
    return { layout, boxes: differenceBoxes(difference, { frame, layout }) };
  });
</script>

<div inert>
  <Stage
    {moment}
    {width}
    {height}
    {scale}
    {internals}
    selection={NOTHING}
    onselect={() => undefined}
  />
  {#if marks !== null}
    <svg {width} {height} viewBox="0 0 {marks.layout.width} {marks.layout.height}">
      {#each marks.boxes as box, index (index)}
        <g data-testid="difference-mark">
          <rect {...box} rx="10" />
          <g transform="translate({box.x + box.width} {box.y + box.height})">
            <circle r="10" />
            <path d="M-5 -2.2h10M-5 2.2h10M2.6 -6l-5.2 12" />
          </g>
        </g>
      {/each}
    </svg>
  {/if}
</div>

<style>
  div {
    position: relative;
  }
  svg {
    position: absolute;
    inset: 0;
    overflow: visible;
  }
  rect {
    fill: none;
    stroke: var(--e3);
    stroke-width: 3.5;
  }
  circle {
    fill: var(--e3);
  }
  path {
    stroke: var(--surface);
    stroke-width: 1.8;
    stroke-linecap: round;
  }
</style>
