<svelte:options namespace="svg" />

<script lang="ts">
  import { grow, type Box } from '../../../ui/layout/geometry';
  import type { StageLayout } from '../layout/layout';
  import { placesOf, type FlightMark, type Places } from '../layout/travel';
  import Cell from './Cell.svelte';
  import Label from './Label.svelte';
  import Selectable from './Selectable.svelte';

  interface Props {
    readonly flight: FlightMark;
    /** How much of the phase has passed. */
    readonly share: number;
    readonly layout: StageLayout;
    readonly tabindex: 0 | -1;
  }
  const { flight, share, layout, tabindex }: Props = $props();

  const { messageId, cargo, label, bar, dot, tip, tone, description } = $derived(flight);
  // Only transforms follow the places: the browser applies them without painting the stage again.
  const places = $derived(placesOf(flight, flight.trajectory === null ? 0 : share, layout));

  function boxOf(at: Places): Box {
    if (at.cargo !== null) return at.cargo;
    if (label !== null) return { ...label.box, ...at.label };
    return bar ?? grow({ ...(at.dot ?? tip), width: 0, height: 0 }, 8);
  }
</script>

{#snippet body()}
  {#if bar !== null}<rect {...bar} rx="3" fill="var(--bad)" data-testid="rejection" />{/if}
  {#if dot !== null}
    <g transform="translate({places.dot?.x} {places.dot?.y})">
      <circle r={flight.isFaint ? 4.5 : 7} fill="var(--{tone})" />
    </g>
  {:else if cargo === null && label === null}
    <rect {...boxOf(places)} fill="transparent" />
  {/if}
  {#if cargo !== null}
    {@const { width, height } = cargo.box}
    <g transform="translate({places.cargo?.x} {places.cargo?.y})">
      <rect x="1" y="4" {width} {height} rx="9" fill="#000" opacity="0.2" />
      {#if cargo.stacked}
        <rect
          x="4"
          y="-4"
          width={width - 8}
          {height}
          rx="8"
          fill="var(--surface)"
          stroke="var(--ink2)"
          stroke-width="1.5"
        />
      {/if}
      <Cell cell={{ ...cargo, box: { x: 0, y: 0, width, height } }} solid={cargo.committed} />
    </g>
  {/if}
  {#if label !== null}<Label {label} at={places.label} titled={false} />{/if}
{/snippet}

{#if messageId === null || !flight.isSelectable}
  <g role="img" aria-label={description} data-testid="flight">
    <title>{description}</title>{@render body()}
  </g>
{:else}
  <Selectable
    selection={{ kind: 'message', message: messageId }}
    {description}
    testId="flight"
    box={boxOf(places)}
    {tabindex}
  >
    {@render body()}
  </Selectable>
{/if}
