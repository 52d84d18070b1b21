<script lang="ts">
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

  const { height, top, bottom, left, labelHeight } = CHART;
  let width = $state(320);

  const lines = $derived(linesOf(metric, screen.series));
  const { highest, right, x, placed } = $derived(
    layoutChart(lines, screen.nowMs / SAMPLE_MS, width),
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
        {#each gaps as [from, to] (from)}
          {@const [start, end] = [x(from - 1), x(to + 1)]}
          <rect x={start} y={top} width={end - start} height={bottom - top} />
          <text x={(start + end) / 2} y={top + 22 + row * labelHeight} text-anchor="middle">
            {nodes.join()}
          </text>
        {/each}
      {/each}
      <path class="axis" d="M{left},{bottom}H{right}" />
      <text x={left - 6} y={bottom + 4} text-anchor="end">0</text>
      {#if highest > 0}
        <text x={left - 6} y={top + 4} text-anchor="end">
          {valueText(metric, highest)}
        </text>
      {/if}
      <text x={left} y={height - 4}>{clockOf(0)}</text>
      <text x={right} y={height - 4} text-anchor="end">{clockOf(screen.nowMs)}</text>
      {#each placed as { name, look, path, labelY } (name)}
        <path class="line" data-look={look} d="{path}M{right + 6},{labelY}h16" />
        <text class="name" x={right + 26} y={labelY + 4}>{name}</text>
      {/each}
      {#if cursorMs !== null}
        <path class="cursor" d="M{x(cursorMs / SAMPLE_MS)},0V{bottom}" />
      {/if}
    </svg>
  </div>
  <p aria-hidden="true">{silent.length > 0 ? t().shaded : ''}</p>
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
  text,
  p {
    color: var(--ink2);
    fill: currentcolor;
    font-size: 12px;
  }
  p {
    min-height: 17px;
    margin: 0 0 0 14px;
  }
  .name {
    color: var(--ink);
    font-weight: 600;
  }
  rect {
    fill: var(--line);
    opacity: 0.7;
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
