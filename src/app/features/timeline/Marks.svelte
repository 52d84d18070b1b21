<script lang="ts">
  import { timeline as t } from './messages/timeline';
  import { glyphOf, emphasisOf, type Emphasis } from './layout/glyphs';
  import type { PlacedMark } from './layout/marks';
  import { placedPath } from './layout/placed-path';

  const { marks, y }: { marks: readonly PlacedMark[]; y: number } = $props();

  /** A glyph is 12 px wide; the loudest still stays off its neighbour. */
  const SIZE: Readonly<Record<Emphasis, number>> = { loud: 1.25, heard: 1, quiet: 0.72 };
</script>

{#each marks as { frame, mark, x }, place (place)}
  {@const glyph = glyphOf(mark)}
  {@const loudness = emphasisOf(mark)}
  <path
    class="{glyph.paint} {glyph.tone}"
    class:hushed={loudness === 'quiet'}
    d={placedPath(glyph.path, { x, y, size: SIZE[loudness] })}
    stroke-width={(glyph.tone === 'good' || glyph.tone === 'bad' ? 2 : 1.7) * SIZE[loudness]}
    role="img"
    aria-label={t().frame(frame, glyph.words)}
    data-mark={mark}
  >
    <title>{t().frame(frame, glyph.words)}</title>
  </path>
{/each}

<style>
  path {
    stroke-linecap: round;
    stroke-linejoin: round;
    color: var(--ink2);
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
  .bad {
    color: var(--bad);
  }
  .accent {
    color: var(--accent);
  }
  .hushed {
    color: var(--ink3);
  }
</style>
