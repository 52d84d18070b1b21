<script lang="ts">
  import type { Incident } from './incident.svelte';
  import t from '#texts/incident-page';
  import ReadCounts from './ReadCounts.svelte';

  /** Where what is shown comes from. */
  const { incident }: { incident: Incident } = $props();
</script>

{#if incident.origin === 'own'}
  <ReadCounts evidence={incident.evidence} />
{:else}
  <p class="fine">
    {incident.origin === 'shared'
      ? t().sharedNote
      : incident.partitions.ids.length === 1
        ? t().exampleNote
        : t().clusterExampleNote}
  </p>
{/if}
