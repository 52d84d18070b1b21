<svelte:options namespace="svg" />

<script lang="ts">
  import { grow, type Box } from '../../../ui/layout/geometry';
  import { centerOf } from '../layout/labels';
  import { cargoFontSize, placesOf, type FlightMark, type Places } from '../layout/travel';
  import Cell from './Cell.svelte';
  import Label from './Label.svelte';
  import Selectable from './Selectable.svelte';

  interface Props {
    readonly flight: FlightMark;
    /** How much of the phase has passed. */
    readonly share: number;
    readonly solids: readonly Box[];
    readonly tabindex: 0 | -1;
  }
  const { flight, share, solids, tabindex }: Props = $props();

  const { messageId, cargo, label, bar, dot, tip, tone, description } = $derived(flight);
  const places = $derived(placesOf(flight, flight.trajectory === null ? 0 : share, solids));
  // While the size stays, only transforms change, which the browser applies without painting the stage again.
  const width = $derived(places.cargo?.width ?? 0);
  const height = $derived(places.cargo?.height ?? 0);

  function boxOf(at: Places): Box {
    if (at.cargo !== null) return at.cargo;
    if (label !== null) return { ...label.box, ...at.label };
    return bar ?? grow({ ...(at.dot === null ? tip : centerOf(at.dot)), width: 0, height: 0 }, 8);
  }
</script>

{#snippet body()}
  {#if bar !== null}<rect {...bar} rx="3" fill="var(--bad)" data-testid="rejection" />{/if}
  {#if dot !== null}
    <g
      transform="translate({places.dot?.x} {places.dot?.y}) scale({(places.dot?.width ?? 0) / 14})"
    >
      <circle cx="7" cy="7" r="7" fill="var(--{tone})" />
    </g>
  {:else if cargo === null && label === null}
    <rect {...boxOf(places)} fill="transparent" />
  {/if}
  {#if cargo !== null}
    {@const fontSize = cargoFontSize(cargo, { width, height })}
    <g transform="translate({places.cargo?.x} {places.cargo?.y})">
      <rect x="1" y="4" {width} {height} rx="9" fill="#000" opacity="0.2" />
      {#if cargo.stacked}
        <rect
          x="4"
          y="-4"
          width={Math.max(0, width - 8)}
          {height}
          rx="8"
          fill="var(--surface)"
          stroke="var(--ink2)"
          stroke-width="1.5"
        />
      {/if}
      <Cell
        cell={{ ...cargo, fontSize, box: { x: 0, y: 0, width, height } }}
        solid={cargo.committed}
      />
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
