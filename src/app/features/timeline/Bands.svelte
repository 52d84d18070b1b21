<script lang="ts">
  import type { Snippet } from 'svelte';
  import { timeline as t } from './messages/timeline';
  import type { Overview } from '../../../worker/protocol';
  import { bandRows, memberWords, wordPlace, wordsWidth } from './layout/bands';
  import { CROWN } from './layout/glyphs';
  import type { Layout } from './layout/layout';
  import type { FrameScale } from './layout/scale';
  import Intervals from './Intervals.svelte';

  const {
    overview,
    layout,
    scale,
    until,
    playhead,
    children,
    over,
  }: {
    overview: Overview;
    layout: Layout;
    scale: FrameScale;
    until: number;
    /** At rest: words make way for it. */
    playhead: { readonly x: number; readonly width: number };
    /** What lies over the bands and under their chips and words. */
    children: Snippet;
    /** What lies over the chips too. */
    over: Snippet;
  } = $props();

  const HUES = 6;
  const rows = $derived(bandRows(overview, layout, scale, until));
</script>

<svg width="100%" height={layout.height} role="presentation">
  {#each rows as row (row.broker)}
    <rect
      class="whole"
      x={row.whole.x}
      y={row.whole.y}
      width={row.whole.width}
      height={row.whole.height}
      rx="4"
    />
    {#each row.members as member (member.from)}
      <rect
        class="member"
        x={member.x}
        y={member.y}
        width={member.width}
        height={member.height}
        rx={Math.min(4, member.width / 2)}
      />
    {/each}
    {#each row.leads as lead (lead.from)}
      <rect
        class="lead"
        style:--hue="var(--e{lead.leaderEpoch % HUES})"
        class:out={!lead.isMember}
        x={lead.x}
        y={lead.y}
        width={lead.width}
        height={lead.height}
        rx={Math.min(4, lead.width / 2)}
      />
    {/each}
  {/each}
  {@render children()}
  {#each rows as row (row.broker)}
    {#each row.members as member (member.from)}
      {@const words = wordPlace(member.gaps, playhead)}
      {@const middle = member.y + member.height / 2}
      {#if words !== null}
        <!-- The edges of a thin band make way for its words. -->
        <rect class="ground" x={words - 2} y={middle - 5.5} width={wordsWidth() + 4} height="11" />
        <text x={words} y={middle + 3.9}>{memberWords()}</text>
      {/if}
    {/each}
  {/each}
</svg>
{#if overview.pauses.length + overview.beliefs.length > 0}
  <Intervals {overview} {rows} {scale} {until} height={layout.height} />
{/if}
<!-- The playhead passes behind the names of epochs. -->
<svg width="100%" height={layout.height} class="over" role="presentation"
  >{#each rows as row (row.broker)}
    {#each row.leads as lead (lead.from)}
      {@const hue = lead.leaderEpoch % HUES}
      {@const middle = lead.y + lead.height / 2}
      <g
        style:--hue="var(--e{hue})"
        style:--on-hue="var(--on-e{hue})"
        role="img"
        aria-label={t().brokerLeadsInEpoch(row.broker, lead.leaderEpoch, lead.from)}
      >
        <rect
          class="chip"
          x={lead.x}
          y={lead.y}
          width={lead.chip.width}
          height={lead.height}
          rx={Math.min(4, lead.chip.width / 2)}
        />
        {#if lead.chip.hasCrown}
          <path
            d={CROWN}
            transform="translate({lead.x + 9.5},{middle}) scale({lead.height > 11 ? 0.9 : 0.75})"
          />
          <text class="epoch" x={lead.x + 18} y={middle + 3.9}>{lead.chip.text}</text>
        {/if}
      </g>
    {/each}
  {/each}
  {@render over()}</svg
>

<style>
  rect {
    fill: none;
  }
  .whole {
    fill: var(--bg);
    stroke: var(--ink3);
    stroke-dasharray: 4 4;
  }
  .member {
    fill: var(--isr);
    stroke: var(--accent);
    stroke-width: 1.6;
  }
  .ground {
    fill: var(--isr);
  }
  .lead {
    stroke: var(--hue);
    stroke-width: 2.6;
  }
  .lead.out {
    stroke-dasharray: 6 4;
  }
  .chip {
    fill: var(--hue);
  }
  path {
    fill: var(--on-hue);
  }
  text {
    fill: var(--ink);
    font-size: 11px;
  }
  .epoch {
    fill: var(--on-hue);
    font-weight: 700;
  }
  @media (forced-colors: active) {
    .lead {
      stroke: CanvasText;
    }
    .chip {
      fill: CanvasText;
    }
    path,
    .epoch {
      fill: Canvas;
    }
  }
</style>
