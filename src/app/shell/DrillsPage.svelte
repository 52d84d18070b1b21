<script lang="ts">
  import { drillById } from '../../content/drills/drills';
  import { FIRST_VARIANT } from '../features/drills/drill-links';
  import DrillList from '../features/drills/DrillList.svelte';
  import Practice from '../features/drills/Practice.svelte';
  import type { SitePageProps } from './site-page-props';
  import SitePage from './SitePage.svelte';

  const { route }: SitePageProps = $props();
  const drill = $derived(drillById(route.id ?? ''));
  const variant = $derived(route.at ?? FIRST_VARIANT);
</script>

{#if drill === undefined}
  <SitePage page="drills"><DrillList unknown={route.id} /></SitePage>
{:else}
  <SitePage page="drills" layout="full"><Practice {drill} {variant} /></SitePage>
{/if}
