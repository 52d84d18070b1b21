<script lang="ts">
  import type { Layout } from './layout/layout';
  import { hasDot } from './layout/step-names';
  import type { Marker, MarkerLabel } from './layout/steps';

  /** A dot for each step of a user's run, and a line from it to its name. The slider above takes the clicks. */
  interface Props {
    readonly markers: readonly Marker[];
    readonly labels: readonly MarkerLabel[];
    readonly current: Marker | undefined;
    readonly layout: Layout;
    readonly namesY: number;
    /** False where the marks of events take the row of the dots. */
    readonly hasDots: boolean;
  }
  const { markers, labels, current, layout, namesY, hasDots }: Props = $props();

  /** A line leaves its name at the point that is nearest to the dot, but never at its very end. */
  function lineOf({ x, left, right }: MarkerLabel): string {
    const inset = (right - left) / 4;
    const from = Math.max(left + inset, Math.min(right - inset, x));
    return `M${from} ${namesY + 7}L${x} ${layout.topY - 4}`;
  }
</script>

<svg width="100%" height={layout.topY + 8} aria-hidden="true">
  {#each labels as label, place (place)}
    <path class={{ current: label.frame === current?.frame }} d={lineOf(label)} />
  {/each}
  {#each hasDots ? markers.filter(hasDot) : [] as { frame, x, tone }, place (place)}
    <circle class={tone} cx={x} cy={layout.topY} r={frame === current?.frame ? 5.5 : 4} />
  {/each}
</svg>
{#each labels as { frame, name, left, right }, place (place)}
  <div
    class={{ current: frame === current?.frame }}
    data-testid="timeline-step"
    style:left="{left}px"
    style:width="{right - left}px"
    style:top="{namesY - 8}px"
  >
    {name}
  </div>
{/each}

<style>
  svg,
  div {
    position: absolute;
  }
  /* A dot shows inside the playhead's handle. */
  svg {
    top: 0;
    z-index: 1;
    pointer-events: none;
  }
  path {
    fill: none;
    stroke: var(--ink3);
    opacity: 0.55;
  }
  path.current {
    stroke: var(--ink);
    opacity: 1;
  }
  circle {
    fill: var(--accent);
  }
  .warning {
    fill: var(--warn);
  }
  .bad {
    fill: var(--bad);
  }
  div {
    line-height: 16px;
    text-align: center;
    white-space: nowrap;
  }
  .current {
    color: var(--ink);
    font-weight: 600;
  }
</style>
