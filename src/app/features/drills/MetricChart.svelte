<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import type { Ms } from '../../../core/ids';
  import { clockOf, SAMPLE_MS, type MetricName } from '../../../drills/metrics';
  import type { DrillScreen } from '../../../drills/report';
  import { paragraph } from '../../../i18n/words';
  import { linesOf, titleOf, valueText } from './chart-lines';
  import { CHART, highestOf, layoutChart } from './layout/chart';
  import { drills as t } from './messages/drills';

  interface Props {
    readonly metric: MetricName;
    readonly screen: DrillScreen;
    /** The time that the stage shows. */
    readonly cursorMs: Ms | null;
    readonly onremove: () => void;
  }
  const { metric, screen, cursorMs, onremove }: Props = $props();

  const { top, left } = CHART;
  const TIMES_HEIGHT = 22;
  const LANE_HEIGHT = 13;
  const tallScreen = new MediaQuery('height >= 1000px');
  // The reveal needs that room for its stage.
  const bottom = $derived(tallScreen.current && cursorMs === null ? 250 : 110);
  let width = $state(320);

  const lines = $derived(linesOf(metric, screen.series));
  const { highest, right, x, placed } = $derived(
    layoutChart(lines, screen.nowMs / SAMPLE_MS, { width, bottom }),
  );
  const summary = $derived(
    paragraph(
      lines.flatMap((one) => {
        const last = one.values.at(-1) ?? null;
        const now = last === null ? t().noData : valueText(metric, last);
        return [
          t().lineSummary(one.name, now, valueText(metric, highestOf(one))),
          ...one.gaps.map(([from, to]) =>
            t().gapSummary(clockOf(from * SAMPLE_MS), clockOf(to * SAMPLE_MS)),
          ),
        ];
      }),
    ),
  );
  const silent = $derived(lines.filter(({ gaps }) => gaps.length > 0));
  const height = $derived(bottom + TIMES_HEIGHT + silent.length * LANE_HEIGHT);
</script>

<figure data-testid="chart">
  <figcaption>
    <b>{titleOf(metric)}</b>
    <button type="button" aria-label={t().removeChart(titleOf(metric))} onclick={onremove}>
      ×
    </button>
  </figcaption>
  <div bind:clientWidth={width}>
    <svg {width} {height} role="img" aria-label={summary}>
      {#each silent as { nodes, gaps }, row (row)}
        {@const y = bottom + TIMES_HEIGHT + row * LANE_HEIGHT}
        {#each gaps as [from, to] (from)}
          <rect x={x(from - 1)} y={y + 2} width={x(to + 1) - x(from - 1)} height="8" rx="2" />
        {/each}
        <text x={right + 6} y={y + 10}>{t().silent(nodes.join(', '))}</text>
      {/each}
      <path class="axis" d="M{left},{bottom}H{right}" />
      <text x={left - 6} y={bottom + 4} text-anchor="end">0</text>
      {#if highest > 0}
        <text x={left - 6} y={top + 4} text-anchor="end">
          {valueText(metric, highest)}
        </text>
      {/if}
      <text x={left} y={bottom + 17}>{clockOf(0)}</text>
      <text x={right} y={bottom + 17} text-anchor="end">{clockOf(screen.nowMs)}</text>
      {#each placed as { name, look, path, labelY } (name)}
        <path class="line" data-look={look} d="{path}M{right + 6},{labelY}h16" />
        <text class="name" x={right + 26} y={labelY + 4}>{name}</text>
      {/each}
      {#if cursorMs !== null}
        <path class="cursor" d="M{x(cursorMs / SAMPLE_MS)},0V{bottom}" />
      {/if}
    </svg>
  </div>
</figure>

<style>
  figure {
    min-width: 0;
    margin: 0;
    padding: 4px 4px 4px 0;
    border: 1px solid var(--line2);
    border-radius: 10px;
    background: var(--surface);
  }
  figcaption {
    display: flex;
    align-items: center;
    justify-content: space-between;
    padding-left: 14px;
    overflow-wrap: anywhere;
  }
  button {
    border-color: transparent;
    color: var(--ink2);
  }
  div {
    overflow: hidden;
  }
  svg {
    display: block;
  }
  text {
    color: var(--ink2);
    fill: currentcolor;
    font-size: 12px;
  }
  .name {
    color: var(--ink);
    font-weight: 600;
  }
  rect {
    fill: var(--ink3);
  }
  path {
    fill: none;
  }
  .axis {
    stroke: var(--line2);
  }
  .cursor {
    stroke: var(--accent);
    stroke-width: 2;
  }
  .line {
    stroke: var(--ink3);
    stroke-width: 1.5;
    stroke-linejoin: round;
  }
  [data-look] {
    stroke-width: 2.5;
  }
  [data-look='0'] {
    stroke: var(--e1);
  }
  [data-look='1'] {
    stroke: var(--e2);
    stroke-dasharray: 6 2;
  }
  [data-look='2'] {
    stroke: var(--e0);
    stroke-dasharray: 2 2;
  }
  [data-look='3'] {
    stroke: var(--ink);
    stroke-dasharray: 7 2 2 2;
  }
</style>
