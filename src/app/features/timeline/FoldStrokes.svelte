<script lang="ts">
  import { timeline as t } from './messages/timeline';
  import { durationText, foldTop, type Fold } from './layout/folds';
  import type { Layout } from './layout/layout';
  import type { FrameScale } from './layout/scale';
  import { lengthPlace, strokesOf } from './layout/strokes';
  import type { Gap } from '../../../worker/protocol';

  /** Time in which nothing has a frame and that has no room for a fold: a double stroke under its length. */
  const {
    gaps,
    folds,
    layout,
    scale,
    until,
    playhead,
  }: {
    gaps: readonly Gap[];
    folds: readonly Fold[];
    layout: Layout;
    scale: FrameScale;
    until: number;
    /** At rest: lengths make way for it. */
    playhead: { readonly x: number; readonly width: number };
  } = $props();

  const top = $derived(foldTop(layout));
  const strokes = $derived(strokesOf(gaps, folds, scale, until));
  const lengths = $derived(strokes.filter(({ textX }) => textX !== null));
</script>

{#each strokes as { frame, ms, x } (frame)}
  {@const words = t().passBeforeFrame(durationText(ms), frame)}
  <path d="M{x - 3},{top + 5.5}l2,-4.5M{x},{top + 5.5}l2,-4.5" role="img" aria-label={words}
    ><title>{words}</title></path
  >
{/each}
{#each lengths as { frame, ms }, index (frame)}
  {@const textX = lengthPlace(lengths, index, playhead, scale)}
  {#if textX !== null}<text x={textX} y={top - 2} aria-hidden="true">{durationText(ms)}</text>{/if}
{/each}

<style>
  path {
    stroke: var(--ink2);
    stroke-width: 1.3;
  }
  text {
    font-size: 11px;
    fill: var(--ink2);
  }
</style>
