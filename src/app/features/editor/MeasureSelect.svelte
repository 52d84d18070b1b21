<script lang="ts">
  import { MEASURE_NAMES, type MeasureName } from '../../../lessons/try-it/measure-names';
  import { measureNames } from '../../../lessons/try-it/messages/measure-names';

  let { label, value = $bindable() }: { label: string; value: MeasureName } = $props();
</script>

<label class="field">
  {label}
  <select {value} onchange={({ currentTarget }) => (value = currentTarget.value as MeasureName)}>
    {#each MEASURE_NAMES as name (name)}<option value={name}>{measureNames()[name]}</option>{/each}
  </select>
</label>
