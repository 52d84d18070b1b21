<svelte:options namespace="svg" />

<script lang="ts">
  import type { Batch } from '../layout/batch';
  import Cell from './Cell.svelte';

  const { batch }: { batch: Batch } = $props();
</script>

{#if batch.isStack}
  {const { x, y, width, height } = $derived(batch.box)}
  <rect
    x={x + 3}
    y={y - 4}
    width={width - 6}
    {height}
    rx="4"
    opacity={batch.opacity}
    fill="var(--card)"
    stroke="var(--ink2)"
    stroke-width="1.5"
  />
{/if}
<Cell cell={batch} solid={Number(batch.isCommitted)} />
