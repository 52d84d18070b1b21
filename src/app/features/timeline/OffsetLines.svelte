<script lang="ts">
  import type { OffsetLineMarks } from './layout/offset-lines';

  /** LEO and HW over the run. */
  const { steps }: { steps: OffsetLineMarks } = $props();
</script>

<path class="leo" d={steps.logEndOffset.path} />
<path class="hw" d={steps.highWatermark.path} />

<style>
  path {
    fill: none;
  }
  .leo {
    stroke: var(--ink2);
    stroke-width: 1.6;
    stroke-dasharray: 4 3;
  }
  .hw {
    stroke: var(--accent);
    stroke-width: 2.4;
  }
</style>
