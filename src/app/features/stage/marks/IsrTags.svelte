<svelte:options namespace="svg" />

<script lang="ts">
  import type { Selection } from '../../../../core/model';
  import type { StageLayout } from '../layout/layout';
  import type { TagRow } from '../layout/tags';
  import Pill from './Pill.svelte';
  import Selectable from './Selectable.svelte';

  interface Props {
    readonly rows: readonly TagRow[];
    readonly layout: StageLayout;
    /** The ISR as a sentence. */
    readonly label: string;
    readonly selection: Selection;
    readonly onselect: (selection: Selection) => void;
  }
  const { rows, layout, label, selection, onselect }: Props = $props();
</script>

{#each rows as row (row.brokerId)}
  {#if row.isrTab !== null}
    <Selectable
      {label}
      box={row.isrTab.box}
      touch="above"
      rx={4 * layout.scale}
      scale={layout.scale}
      selected={selection.kind === 'isr'}
      onselect={() => {
        onselect({ kind: 'isr', broker: null });
      }}
    >
      <Pill mark={row.isrTab} />
    </Selectable>
  {/if}
  {#each row.pills as mark, index (index)}<Pill {mark} />{/each}
{/each}
