<svelte:options namespace="svg" />

<script lang="ts">
  import { grow } from '../../../ui/layout/geometry';
  import type { FlightMark } from '../layout/travel';
  import Cell from './Cell.svelte';
  import Label from './Label.svelte';
  import Selectable from './Selectable.svelte';

  const { flight, tabindex = 0 }: { flight: FlightMark; tabindex?: 0 | -1 } = $props();

  const { messageId, cargo, label, bar, dot, tip, tone, description } = $derived(flight);
  const box = $derived(
    cargo?.box ?? label?.box ?? bar ?? grow({ ...(dot ?? tip), width: 0, height: 0 }, 8),
  );
</script>

{#snippet body()}
  {#if bar !== null}<rect {...bar} rx="3" fill="var(--bad)" data-testid="rejection" />{/if}
  {#if dot !== null}
    <circle cx={dot.x} cy={dot.y} r={flight.isFaint ? 4.5 : 7} fill="var(--{tone})" />
  {:else if cargo === null && label === null}
    <rect x={box.x} y={box.y} width={box.width} height={box.height} fill="transparent" />
  {/if}
  {#if cargo !== null}
    {@const { x, y, width, height } = cargo.box}
    <rect x={x + 1} y={y + 4} {width} {height} rx="9" fill="#000" opacity="0.2" />
    {#if cargo.stacked}
      <rect
        x={x + 4}
        y={y - 4}
        {width}
        {height}
        rx="8"
        fill="var(--surface)"
        stroke="var(--ink2)"
        stroke-width="1.5"
      />
    {/if}
    <Cell cell={cargo} solid={cargo.committed} />
  {/if}
  {#if label !== null}<Label {label} titled={false} />{/if}
{/snippet}

{#if messageId === null || !flight.isSelectable}
  <g role="img" aria-label={description} data-testid="flight"
    ><title>{description}</title>{@render body()}</g
  >
{:else}
  <Selectable
    selection={{ kind: 'message', message: messageId }}
    {description}
    testId="flight"
    {box}
    {tabindex}
  >
    {@render body()}
  </Selectable>
{/if}
