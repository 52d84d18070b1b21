<script lang="ts">
  import t from '#texts/timeline';
  import { glyphOf, emphasisOf, type Emphasis } from './layout/glyphs';
  import type { PlacedMark } from './layout/marks';
  import { placedPath } from './layout/placed-path';

  interface Props {
    readonly marks: readonly PlacedMark[];
    readonly y: number;
    /** Whether the size of a mark tells its importance. */
    readonly isGraded: boolean;
  }
  const { marks, y, isGraded }: Props = $props();

  /** A glyph is 12 px wide; even the largest does not touch its neighbour. */
  const SIZE: Readonly<Record<Emphasis, number>> = { high: 1.25, medium: 1, low: 0.72 };
</script>

{#each marks as { frame, mark, importance, x, words }, place (place)}
  {const glyph = $derived(glyphOf(mark))}
  {const emphasis = $derived(isGraded ? emphasisOf(importance) : 'medium')}
  <path
    class={[glyph.paint, glyph.tone, { faint: emphasis === 'low' }]}
    d={placedPath(glyph.path, { x, y, size: SIZE[emphasis] })}
    stroke-width={(glyph.tone === 'good' || glyph.tone === 'bad' ? 2 : 1.7) * SIZE[emphasis]}
    role="img"
    aria-label={t().eventAtFrame(frame, glyph.words)}
    data-mark={mark}
  />
  {#if words !== undefined}
    <text x={words.x} y={y + 4} text-anchor={words.isBefore ? 'end' : undefined} aria-hidden="true">
      {words.text}
    </text>
  {/if}
{/each}

<style>
  path {
    stroke-linecap: round;
    stroke-linejoin: round;
    color: var(--ink2);
  }
  text {
    fill: var(--ink2);
  }
  .line {
    fill: none;
    stroke: currentColor;
  }
  .fill {
    fill: currentColor;
  }
  .good {
    color: var(--ok);
  }
  .warning {
    color: var(--warn);
  }
  .bad {
    color: var(--bad);
  }
  .accent {
    color: var(--accent);
  }
  .faint {
    color: var(--ink3);
  }
</style>
