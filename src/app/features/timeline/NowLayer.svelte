<script lang="ts">
  import { timeline as t } from './messages/timeline';
  import type { StepInfo } from '../../../worker/protocol';
  import type { Stop, StopLabel } from './layout/steps';
  import type { Layout } from './layout/layout';
  import { playheadBox } from './layout/playhead';
  import type { FrameScale } from './layout/scale';
  import Steps from './Steps.svelte';
  import Playhead from './Playhead.svelte';

  /**
   * What moves with the playhead, over the tracks: beats that were passed, what is under the pointer, the playhead.
   * It is a layer of its own, so that a step does not paint the tracks anew.
   */
  const {
    width,
    layout,
    scale,
    until,
    stops,
    labels,
    edges,
    position,
    hovered,
    shown,
    current,
  }: {
    width: number;
    layout: Layout;
    scale: FrameScale;
    until: number;
    stops: readonly Stop[];
    labels: readonly StopLabel[];
    edges: { readonly left: number; readonly right: number };
    position: number;
    /** The frame under the pointer. */
    hovered: number | null;
    /** Frames that space-time shows; `to` exclusive. */
    shown: { readonly from: number; readonly to: number } | null;
    /** The beat that was reached last. */
    current: StepInfo | null;
  } = $props();

  const index = $derived(Math.ceil(position));
</script>

<svg
  {width}
  height={layout.height}
  viewBox="0 0 {width} {layout.height}"
  role="group"
  aria-label={t().beats2}
>
  {#if hovered !== null && hovered < until}
    <rect
      class="hovered"
      x={scale.start(hovered)}
      y={layout.playhead.top + 2}
      width={Math.max(1, scale.column)}
      height={layout.playhead.bottom - layout.playhead.top - 4}
      rx="4"
    />
  {/if}
  {#if layout.rail !== null}
    <Steps
      {stops}
      {labels}
      rail={layout.rail}
      {edges}
      {scale}
      {until}
      {index}
      {position}
      {current}
    />
  {/if}
  {#if shown !== null && layout.rail !== null}
    <path
      class="shown"
      d="M{scale.start(shown.from)},{layout.rail.y - 5}v10m0,-5H{scale.start(
        Math.min(shown.to, until),
      )}m0,-5v10"
    />
  {/if}
  <Playhead box={playheadBox(position, layout, scale)} />
</svg>

<style>
  svg {
    position: absolute;
    inset: 0 auto auto 0;
    pointer-events: none;
    contain: layout paint;
  }
  .shown {
    fill: none;
    stroke: var(--accent);
    stroke-width: 2;
  }
  .hovered {
    fill: var(--ink);
    opacity: 0.06;
  }
</style>
