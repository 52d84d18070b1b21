<script lang="ts">
  import { leavesStage } from '#lessons/slide';
  import { getRunContext } from '../run/context';
  import { excursionChunk } from '../run/excursion-chunk';
  import ChunkOutlet from '../ui/ChunkOutlet.svelte';

  /** Lays a document's slides, replays and includes over the stage, which is its parent. */
  const { session } = getRunContext();
  const isNeeded = $derived(session.run?.steps.some(leavesStage) === true);
</script>

{#if isNeeded}
  <ChunkOutlet chunk={excursionChunk}>
    {#snippet children({ ExcursionLayer })}<ExcursionLayer />{/snippet}
  </ChunkOutlet>
{/if}
