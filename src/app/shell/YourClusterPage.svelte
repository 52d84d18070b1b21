<script lang="ts">
  import { toolLinks } from '../../input/tool';
  import { listingsIn } from '../run/page-tool';
  import LinkCards from '../ui/LinkCards.svelte';
  import { contentTitle } from '../ui/routes/content-pages';
  import { yourCluster as t } from './messages/your-cluster';
  import type { SitePageProps } from './site-page-props';
  import SitePage from './SitePage.svelte';

  const { route }: SitePageProps = $props();
</script>

<SitePage page={route.page}>
  <div class="stack loose">
    <h1 tabindex="-1">{contentTitle(route.page)}</h1>
    <p class="muted">{t().lead}</p>
    <LinkCards links={[...toolLinks('cluster'), ...listingsIn('your-cluster')]} />
  </div>
</SitePage>
