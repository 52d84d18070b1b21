<script lang="ts">
  import Home from '../features/home/Home.svelte';
  import { getRunContext } from '../run/context';
  import { openSandbox } from './actions';
  import type { SitePageProps } from './site-page-props';
  import SitePage from './SitePage.svelte';

  const { router, progress }: SitePageProps = $props();
  const context = getRunContext();
</script>

<SitePage page="home">
  <Home {progress} onresume={router.resume} onsandbox={() => void openSandbox(context)} />
</SitePage>
