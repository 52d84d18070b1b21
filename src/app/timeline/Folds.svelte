<script lang="ts">
  import { timeline as t } from '../../texts/en/timeline';
  import { durationText, strokesOf, type Fold } from '../geometry/timeline/folds';
  import type { Layout } from '../geometry/timeline/layout';
  import type { FrameScale } from '../geometry/timeline/scale';
  import type { Gap } from '../../worker/protocol';

  /** Time in which nothing has a frame: folded to the width of its length, or a double stroke where there is no room. */
  const {
    gaps,
    folds,
    layout,
    scale,
    until,
  }: {
    gaps: readonly Gap[];
    folds: readonly Fold[];
    layout: Layout;
    scale: FrameScale;
    until: number;
  } = $props();

  const top = $derived((layout.bands[0]?.y ?? layout.playhead.top) - 2);
  const strokes = $derived(strokesOf(gaps, folds, scale, until));
</script>

{#each folds as { frame, ms, text, width } (frame)}
  {@const x = scale.start(frame)}
  {@const words = t().passBeforeFrame(durationText(ms), frame)}
  <g role="img" aria-label={words}>
    <title>{words}</title>
    <rect x={x - width} y={top} {width} height={layout.events + 9 - top} />
    <path d="M{x - width + 1},{top}V{layout.events + 9}M{x - 1},{top}V{layout.events + 9}" />
    <text x={x - width / 2} y={layout.events + 4}>{text}</text>
  </g>
{/each}
{#each strokes as { frame, ms, x, textX } (frame)}
  {@const words = t().passBeforeFrame(durationText(ms), frame)}
  <path
    class="stroke"
    d="M{x - 3},{top + 5}l2,-4.5M{x},{top + 5}l2,-4.5"
    role="img"
    aria-label={words}><title>{words}</title></path
  >
  {#if textX !== null}<text class="short" x={textX} y={top} aria-hidden="true"
      >{durationText(ms)}</text
    >{/if}
{/each}

<style>
  rect {
    fill: var(--surface);
    fill-opacity: 0.72;
  }
  path {
    fill: none;
    stroke: var(--ink3);
    stroke-width: 1;
    stroke-dasharray: 1.5 2.5;
  }
  .stroke {
    stroke: var(--ink2);
    stroke-width: 1.3;
    stroke-dasharray: none;
  }
  text {
    font-size: 11px;
    font-weight: 600;
    fill: var(--ink2);
    text-anchor: middle;
  }
  .short {
    font-weight: 400;
    text-anchor: start;
  }
</style>
