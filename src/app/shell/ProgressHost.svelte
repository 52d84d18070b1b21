<script lang="ts">
  import { onMount } from 'svelte';
  import type { LongTask } from '../run/simulator';
  import { getRunContext } from '../run/context';
  import ProgressPanel from './ProgressPanel.svelte';

  /** Shows the worker's long task, if it has one. */
  const { simulator } = getRunContext();
  let progress = $state.raw<LongTask | null>(null);

  onMount(() =>
    simulator.onNotice((notice) => {
      if (notice.type === 'progress') ({ progress } = notice);
    }),
  );
</script>

{#if progress !== null}
  {#key progress.controller}<ProgressPanel {progress} />{/key}
{/if}
