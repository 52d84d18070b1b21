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
  <legend>{legend}</legend>
  {#each offered as value (value)}
    <label>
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
    column-gap: 6px;
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
    font-size: var(--text-xs);
  }
  legend {
    padding: 0;
    font-weight: 600;
  }
  label {
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: calc(var(--row-height) - 4px);
    line-height: 1.15;
  }
  input {
    flex: none;
    min-height: 0;
    accent-color: var(--accent);
  }
</style>
