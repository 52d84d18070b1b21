<script lang="ts" generics="Value extends string | number">
  interface Props {
    readonly legend: string;
    readonly offered: readonly Value[];
    readonly chosen: readonly Value[];
    readonly nameOf: (value: Value) => string;
    /** The least width of a column. Absent: there is one column. */
    readonly columnWidth?: string;
    readonly onchange: (chosen: readonly Value[]) => void;
  }
  const { legend, offered, chosen, nameOf, columnWidth = '100%', onchange }: Props = $props();

  function choose(value: Value, isChosen: boolean): void {
    onchange(offered.filter((each) => (each === value ? isChosen : chosen.includes(each))));
  }
</script>

<fieldset style:--column-width={columnWidth}>
  <legend><b>{legend}</b></legend>
  {#each offered as value (value)}
    <label class="option">
      <input
        type="checkbox"
        bind:checked={() => chosen.includes(value), choose.bind(null, value)}
      />
      {nameOf(value)}
    </label>
  {/each}
</fieldset>

<style>
  fieldset {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(var(--column-width), 1fr));
    column-gap: var(--space-1);
    font-size: var(--text-xs);
  }
</style>
