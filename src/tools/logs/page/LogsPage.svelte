<script lang="ts">
  import { untrack } from 'svelte';
  import ClusterScreen from './cluster/ClusterScreen.svelte';
  import { logs } from './logs.svelte';
  import PartitionScreen from './PartitionScreen.svelte';
  import StartScreen from './StartScreen.svelte';
  import type { ToolPageProps } from '#app/run/page-tool';
  import SitePage from '#app/shell/SitePage.svelte';

  const { router }: ToolPageProps = $props();

  const id = $derived(router.content?.page === 'logs' ? router.content.id : null);
  const incident = $derived(logs.incidentAt(id));
  const position = $derived(incident?.partitions.ids.length === 1 ? 0 : (router.content?.at ?? -1));
  const opened = $derived(incident?.partitions.at([position])[0]);

  $effect(() => {
    const wanted = id;
    untrack(() => void logs.follow(wanted));
  });
</script>

{#if incident === null || incident.partitions.ids.length === 0}
  <SitePage page="logs"><StartScreen {incident} /></SitePage>
{:else if opened === undefined}
  <SitePage page="logs"><ClusterScreen {incident} /></SitePage>
{:else}
  {#each [{ incident, position, partition: opened }] as shown (shown.partition)}
    <PartitionScreen {...shown} />
  {/each}
{/if}
