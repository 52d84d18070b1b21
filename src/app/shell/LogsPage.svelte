<script lang="ts">
  import { untrack } from 'svelte';
  import { logs } from '../features/incident/logs.svelte';
  import OverviewScreen from '../features/incident/OverviewScreen.svelte';
  import PartitionScreen from '../features/incident/PartitionScreen.svelte';
  import StartScreen from '../features/incident/StartScreen.svelte';
  import type { SitePageProps } from './site-page-props';
  import SitePage from './SitePage.svelte';

  const { router }: SitePageProps = $props();

  const id = $derived(router.content?.page === 'logs' ? router.content.id : null);
  const incident = $derived(logs.incidentAt(id));
  const position = $derived(incident?.overviews.length === 1 ? 0 : (router.content?.at ?? -1));
  const opened = $derived(incident?.overviews[position]);

  function follow(): void {
    const wanted = id;
    untrack(() => void logs.follow(wanted));
  }
</script>

<svelte:body {@attach follow} />

{#if incident === null || incident.overviews.length === 0}
  <SitePage page="logs"><StartScreen {incident} /></SitePage>
{:else if opened === undefined}
  <SitePage page="logs"><OverviewScreen {incident} /></SitePage>
{:else}
  {#each [{ incident, position, partition: opened.partition }] as shown (shown.partition)}
    <PartitionScreen {...shown} />
  {/each}
{/if}
