<svelte:options namespace="svg" />

<script lang="ts">
  import type { Overview } from '../../../worker/protocol';
  import type { BandRow } from './layout/bands';
  import { CROWN } from './layout/glyphs';
  import type { FrameScale } from './layout/scale';
  import { intervalsOf } from './layout/intervals';

  /** Hatched where a broker is paused, in the ISR's colour while it is a member; hollow where it believes that it leads. */
  const {
    overview,
    rows,
    scale,
    until,
    height: allHeight,
  }: {
    overview: Overview;
    rows: readonly BandRow[];
    scale: FrameScale;
    until: number;
    height: number;
  } = $props();

  const id = $props.id();
  const spells = $derived(intervalsOf(overview, rows, scale, until));
</script>

{#snippet hatch(colour: string, width: number)}
  <pattern
    id="{id}-{colour}"
    width="6"
    height="6"
    patternUnits="userSpaceOnUse"
    patternTransform="rotate(45)"
  >
    <rect width="6" height="6" fill="var(--surface)" />
    <rect {width} height="6" fill="var(--{colour})" />
  </pattern>
{/snippet}

<svg width="100%" height={allHeight} role="presentation">
  <defs>{@render hatch('ink3', 1)}{@render hatch('accent', 3)}</defs>
  {#each spells as { kind, box: { x, y, width, height }, members, crownX, label } (label)}
    {@const middle = y + height / 2}
    {@const isPause = kind === 'pause'}
    <g role="img" aria-label={label}>
      <rect
        {x}
        {y}
        {width}
        {height}
        rx="3"
        fill={isPause ? `url(#${id}-ink3)` : 'var(--surface)'}
      />
      {#each members as member (member.x)}
        <rect
          x={member.x}
          {y}
          width={member.width}
          {height}
          fill={isPause ? `url(#${id}-accent)` : 'var(--isr)'}
        />
      {/each}
      <rect
        class="line"
        {x}
        {y}
        {width}
        {height}
        rx="3"
        stroke-dasharray={isPause ? null : '3 2'}
      />
      {#if crownX !== null}
        <path class="line" d={CROWN} transform="translate({crownX},{middle}) scale(0.75)" />
      {/if}
    </g>
  {/each}
</svg>
<!-- The playhead passes behind the words. -->
<svg width="100%" height={allHeight} class="over" aria-hidden="true">
  {#each spells as { box, words, label } (label)}
    {@const middle = box.y + box.height / 2}
    {#if words !== null}
      <rect
        x={words.x - words.width / 2 - 2}
        y={middle - 5.5}
        width={words.width + 4}
        height="11"
        fill="var(--surface)"
      />
      <text x={words.x} y={middle + 3.5}>{words.text}</text>
    {/if}
  {/each}
</svg>

<style>
  .line {
    fill: none;
    stroke: var(--ink2);
    stroke-width: 1.3;
  }
  text {
    fill: var(--ink);
    font-size: 11px;
    text-anchor: middle;
  }
</style>
