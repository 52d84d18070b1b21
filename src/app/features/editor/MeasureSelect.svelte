<script lang="ts">
  import { MEASURE_NAMES, type MeasureName } from '#lessons/try-it/measure-names';
  import measureNames from '#texts/measure-names';

  interface Props {
    label: string;
    value: MeasureName;
    /** The chosen measure is listed even if it is not among these. */
    offered: readonly MeasureName[];
  }
  let { label, value = $bindable(), offered }: Props = $props();
  const names = $derived(MEASURE_NAMES.filter((name) => name === value || offered.includes(name)));
</script>

<label class="field">
  {label}
  <select {value} onchange={({ currentTarget }) => (value = currentTarget.value as MeasureName)}>
    {#each names as name (name)}<option value={name}>{measureNames()[name]}</option>{/each}
  </select>
</label>
