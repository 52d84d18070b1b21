<svelte:options namespace="svg" />

<script lang="ts">
  import type { FlightMark } from '../layout/flights';
  import Cell from './Cell.svelte';
  import Label from './Label.svelte';
  import Selectable from './Selectable.svelte';

  const { flight, tabindex = 0 }: { flight: FlightMark; tabindex?: 0 | -1 } = $props();

  const { id, cargo, label, description } = $derived(flight);
  const box = $derived(cargo?.box ?? label?.box);
</script>

{#snippet body()}
  {#if cargo !== null}
    {@const { x, y, width, height } = cargo.box}
    <rect x={x + 1} y={y + 5} {width} {height} rx="9" fill="#000" opacity="0.2" />
    {#each cargo.stacked ? [8, 4] : [] as by (by)}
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
  {#if label !== null}<Label {label} titled={false} />{/if}
{/snippet}

<!-- A model without a network only implies its messages, so there is nothing to select. -->
{#if id < 0 || box === undefined}
  <g data-testid="flight"><title>{description}</title>{@render body()}</g>
{:else}
  <Selectable
    selection={{ kind: 'message', message: id }}
    {description}
    testId="flight"
    {box}
    {tabindex}
  >
    {@render body()}
  </Selectable>
{/if}
