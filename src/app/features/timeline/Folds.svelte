<script lang="ts">
  import { timeline as t } from './messages/timeline';
  import { durationText, foldTop, type Fold } from './layout/folds';
  import type { Layout } from './layout/layout';
  import type { FrameScale } from './layout/scale';

  /** Time in which nothing has a frame, folded to the width of its length. */
  const { folds, layout, scale }: { folds: readonly Fold[]; layout: Layout; scale: FrameScale } =
    $props();

  const top = $derived(foldTop(layout));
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
  text {
    font-size: 11px;
    font-weight: 600;
    fill: var(--ink2);
    text-anchor: middle;
  }
</style>
