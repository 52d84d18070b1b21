<svelte:options namespace="svg" />

<script lang="ts">
  import type { FlightMark } from '../layout/flights';
  import Cell from './Cell.svelte';
  import Label from './Label.svelte';
  import Selectable from './Selectable.svelte';

  const { flight, tabindex = 0 }: { flight: FlightMark; tabindex?: 0 | -1 } = $props();

  const { id, cargo, label } = $derived(flight);
</script>

{#snippet body()}
  {#if cargo !== null}
    {@const { x, y, width, height } = cargo.box}
    <rect x={x + 1} y={y + 5} {width} {height} rx="9" fill="#000" opacity="0.2" />
    {#each cargo.count > 1 ? [8, 4] : [] as by (by)}
      <rect
        x={x + by}
        y={y - by}
        {width}
        {height}
        rx="8"
        fill="var(--surface)"
        stroke="var(--ink2)"
        stroke-width="1.5"
      />
    {/each}
    <Cell cell={cargo} solid={cargo.committed} />
  {/if}
  <Label {label} titled={false} />
{/snippet}

<!-- A model without a network only implies its messages, so there is nothing to select. -->
{#if id < 0}
  <g data-testid="message"><title>{label.tooltip}</title>{@render body()}</g>
{:else}
  <Selectable
    selection={{ kind: 'message', message: id }}
    description={label.tooltip}
    testId="message"
    box={cargo?.box ?? label.box}
    {tabindex}
  >
    {@render body()}
  </Selectable>
{/if}
