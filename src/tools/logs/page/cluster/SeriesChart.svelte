<script lang="ts">
  import { chartOf, MARK_RADIUS, peakText } from '../../cluster/story/chart';
  import t from '#texts/cluster-report';
  import type { Story } from '../../cluster/story/story';
  import clusterPage from '#texts/cluster-page';

  const { story }: { story: Story } = $props();

  const HEIGHT = 136;
  let measured = $state(0);
  const width = $derived(measured || 760);
  const chart = $derived(chartOf(story, { width, height: HEIGHT }));
</script>

<figure class="card" data-testid="series-chart">
  <figcaption class="inline fine">
    <span class="short">{clusterPage().underReplicatedLegend}</span>
    {#if chart.offline !== null}
      <span class="offline">{peakText(story.series, 'offline')}</span>
    {/if}
    {#if chart.unproven !== null}<span class="unproven">{t().unproven}</span>{/if}
  </figcaption>
  <div bind:clientWidth={measured}>
    <svg
      {width}
      height={HEIGHT}
      role="img"
      aria-label={clusterPage().chartName(
        peakText(story.series, 'underReplicated'),
        peakText(story.series, 'offline'),
      )}
    >
      <line x1={chart.left} x2={chart.right} y1={chart.bottom} y2={chart.bottom} />
      <path class="short" d={chart.underReplicated} />
      {#if chart.unproven !== null}
        <path class="short unproven" d={chart.unproven.underReplicated} />
        <path class="offline unproven" d={chart.unproven.offline} />
      {/if}
      {#if chart.offline !== null}<path class="offline" d={chart.offline} />{/if}
      {#each chart.counts as { y, label } (label)}
        <text x={chart.left - 14} y={y + 4} text-anchor="end">{label}</text>
      {/each}
      {#each chart.times as { x, label } (x)}
        <line x1={x} x2={x} y1={chart.bottom} y2={chart.bottom + 5} />
        <text {x} y={HEIGHT - 3} text-anchor="middle">{label}</text>
      {/each}
      {#each chart.marks as { x, y, label } (label)}
        <circle cx={x} cy={y} r={MARK_RADIUS} />
        <text class="mark" {x} y={y + 4.5} text-anchor="middle">{label}</text>
      {/each}
    </svg>
  </div>
</figure>

<style>
  span::before {
    content: '';
    display: inline-block;
    width: 12px;
    height: 12px;
    margin: 0 var(--space-1) -2px 0;
    border: 1px solid var(--warn);
    background: var(--warn-bg);
  }
  span.offline::before {
    border-color: var(--bad);
    background: var(--bad);
  }
  span.unproven::before {
    border: 1px dashed var(--ink2);
    background: none;
  }
  div {
    overflow: hidden;
  }
  svg {
    display: block;
  }
  line {
    stroke: var(--wire);
  }
  path.short {
    fill: var(--warn-bg);
    stroke: var(--warn);
    stroke-width: 1.5;
  }
  path.offline {
    fill: var(--bad);
    stroke: var(--bad);
    stroke-width: 3;
  }
  path.unproven {
    fill: none;
    stroke-dasharray: 4 3;
  }
  text {
    fill: var(--ink2);
    font-size: var(--text-xs);
  }
  circle {
    fill: var(--ink);
  }
  .mark {
    fill: var(--card);
    font-weight: 700;
  }
</style>
