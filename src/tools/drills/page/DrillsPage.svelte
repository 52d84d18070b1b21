<script lang="ts">
  import { drillById } from '../content/drills';
  import { FIRST_VARIANT } from './drill-links';
  import DrillList from './DrillList.svelte';
  import Practice from './Practice.svelte';
  import type { ToolPageProps } from '#app/run/page-tool';
  import SitePage from '#app/shell/SitePage.svelte';

  const { route }: ToolPageProps = $props();
  const drill = $derived(drillById(route.id ?? ''));
  const variant = $derived(route.at ?? FIRST_VARIANT);
</script>

{#if drill === undefined}
  <SitePage page="drills"><DrillList unknown={route.id} /></SitePage>
{:else}
  <SitePage page="drills" layout="full"><Practice {drill} {variant} /></SitePage>
{/if}
