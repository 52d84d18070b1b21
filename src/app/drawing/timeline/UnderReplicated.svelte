<script lang="ts">
  import type { Overview } from '#worker/protocol/index';
  import type { Layout } from './layout/layout';
  import type { FrameScale } from './layout/scale';
  import { underReplicatedMarks, underReplicatedName } from './layout/under-replicated';
  import t from '#texts/timeline';
  import { linePath } from '../stage/layout/paths';

  /** The rows of a whole cluster: its under-replicated partitions and, in a detailed timeline, the name of its events' row. */
  interface Props {
    readonly overview: Overview;
    readonly layout: Layout;
    readonly scale: FrameScale;
    readonly until: number;
  }
  const { overview, layout, scale, until }: Props = $props();

  const row = $derived(layout.bands[0] ?? { top: 0, bottom: 0 });
  const events = $derived(layout.details?.events);
  const { path, labels, description } = $derived(
    underReplicatedMarks(overview.underReplicated ?? [], row, scale, until),
  );
  const nameX = $derived(scale.left - 12);
  const name = $derived(underReplicatedName());
</script>

<svg width="100%" height={layout.ticksTop} role="presentation">
  <g role="img" aria-label={description} data-testid="under-replicated">
    {#each name as line, index (index)}
      <text
        class="name"
        x={nameX}
        y={(row.top + row.bottom) / 2 + 12 + (index - name.length / 2) * 15}
      >
        {line}
      </text>
    {/each}
    <path
      class="axis"
      d={linePath([scale.left, scale.start(until)].map((x) => ({ x, y: row.bottom })))}
    />
    <path class="area" d={path} />
    {#each labels as { frame, text, x, y } (frame)}<text class="count" {x} {y}>{text}</text>{/each}
  </g>
  {#if events !== undefined}
    {const y = $derived((events.top + events.bottom) / 2)}
    <text class="name" x={nameX} y={y + 4}>{t().eventsRow}</text>
  {/if}
</svg>

<style>
  /* Nothing here changes with the playhead, so it gets its own layer. */
  svg {
    position: absolute;
    top: 0;
    pointer-events: none;
    will-change: transform;
  }
  .name {
    fill: currentColor;
    text-anchor: end;
  }
  .axis {
    stroke: var(--wire);
    stroke-width: 1.5;
  }
  .area {
    fill: var(--warn-bg);
    stroke: var(--warn);
    stroke-width: 1.5;
  }
  .count {
    fill: var(--warn);
    font-weight: 600;
  }
</style>
