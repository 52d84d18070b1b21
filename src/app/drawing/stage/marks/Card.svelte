<svelte:options namespace="svg" />

<script lang="ts">
  import { bottomOf } from '../../../ui/layout/geometry';
  import { reusedKeys } from '../../../ui/layout/reused-keys';
  import type { Card, PlacedRow } from '../layout/cards';
  import { markHasFocus } from './focus';
  import Selectable from './Selectable.svelte';
  import Texts from './Texts.svelte';

  const { card }: { card: Card } = $props();
  const outline = $derived(card.outline ?? 'line');
  const plainRows = $derived(card.rows.filter(({ selection }) => selection === undefined));
  const selectableRows = $derived(
    card.rows.flatMap((row) =>
      row.selection === undefined ? [] : { row, selection: row.selection },
    ),
  );
  const keysOf = reusedKeys(markHasFocus);
  const keys = $derived(keysOf(selectableRows.map(({ row }) => row.key)));
</script>

{#snippet contents({ texts, box, bar, isNew }: PlacedRow)}
  {#if isNew === true}
    <rect
      x={box.x - 5}
      y={box.y - 3}
      width={box.width + 10}
      height={box.height + 6}
      rx="6"
      fill="var(--accent-bg)"
      stroke="var(--accent)"
    />
  {:else}
    <rect x={box.x} y={box.y} width={box.width} height={box.height} fill="transparent" />
  {/if}
  <Texts {texts} />
  {#if bar !== undefined}
    <rect x={box.x} y={bottomOf(box) - 4} width={box.width} height="4" rx="2" fill="var(--line)" />
    <rect
      x={box.x}
      y={bottomOf(box) - 4}
      width={box.width * bar}
      height="4"
      rx="2"
      fill="var(--warn)"
    />
  {/if}
{/snippet}

<g data-walk opacity={card.opacity}>
  <Selectable
    selection={card.selection}
    description={card.description}
    testId="{card.name}-card"
    box={card.box}
  >
    <rect
      x={card.box.x}
      y={card.box.y}
      width={card.box.width}
      height={card.box.height}
      rx={Math.min(14, card.box.height / 4)}
      fill="var(--card)"
      stroke="var(--{outline})"
      stroke-width={outline === 'line' ? 1 : 2}
    />
    <Texts texts={card.heading} />
    {#each plainRows as row, index (index)}
      <g data-testid="row-{row.key}" opacity={row.opacity}>
        <title>{row.tooltip}</title>{@render contents(row)}
      </g>
    {/each}
  </Selectable>
  {#each selectableRows as { row, selection }, place (keys[place])}
    <Selectable
      {selection}
      description={row.tooltip}
      testId="{selection.kind}-row"
      box={row.box}
      opacity={row.opacity}
      tabindex={-1}
    >
      {@render contents(row)}
    </Selectable>
  {/each}
</g>
