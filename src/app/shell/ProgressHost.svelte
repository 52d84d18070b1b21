<script lang="ts">
  import { onMount } from 'svelte';
  import type { LongTask } from '../run/simulator';
  import { getRunContext } from '../run/context';
  import { progressPanel } from './chunks';

  /** Shows the worker's long task, if it has one. */
  const { simulator } = getRunContext();
  let progress = $state.raw<LongTask | null>(null);
  const Panel = $derived(progressPanel.module?.default);

  onMount(() =>
    simulator.onNotice((notice) => {
      if (notice.type !== 'progress') return;
      ({ progress } = notice);
      progressPanel.load();
    }),
  );
</script>

{#if progress !== null && Panel !== undefined}
  {#key progress.controller}<Panel {progress} />{/key}
{/if}
