<script lang="ts">
  import type { Layout } from './layout';
  import type { Marker, MarkerLabel } from './steps';

  /** A tick for every marker, and a dot with a name for those that have room. The slider above takes the clicks. */
  interface Props {
    readonly markers: readonly Marker[];
    readonly labels: readonly MarkerLabel[];
    /** The event at the playhead. */
    readonly current: Marker | undefined;
    readonly layout: Layout;
  }
  const { markers, labels, current, layout }: Props = $props();

  const ticks = $derived(markers.map(({ x }) => `M${x},0V5`).join(''));
</script>

<svg width="100%" height="5" style:top="{layout.ticksTop}px" aria-hidden="true">
  <path d={ticks} />
</svg>
{#each labels as { frame, name, tone, left, right, flipped }, place (place)}
  <div
    class={['step', tone, { flipped, current: frame === current?.frame }]}
    data-testid="timeline-step"
    style:left="{left}px"
    style:width="{right - left}px"
    style:top="{layout.stepsY - 8}px"
  >
    <span class="dot"></span>
    {name}
  </div>
{/each}

<style>
  svg,
  .step {
    position: absolute;
  }
  path {
    stroke: var(--ink3);
  }
  .step {
    --tone: var(--accent);
    display: flex;
    align-items: center;
    gap: 3px;
    line-height: 16px;
    white-space: nowrap;
  }
  .flipped {
    flex-direction: row-reverse;
  }
  .warning {
    --tone: var(--warn);
  }
  .bad {
    --tone: var(--bad);
  }
  .current {
    color: var(--accent);
    font-weight: 600;
  }
  .current:not(.accent) {
    color: var(--ink);
  }
  .dot {
    flex: none;
    width: 12px;
    height: 12px;
    margin: 2px;
    border-radius: 50%;
    background: var(--tone);
  }
</style>
