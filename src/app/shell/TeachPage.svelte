<script lang="ts">
  import Teach from '../features/teach/Teach.svelte';
  import type { SitePageProps } from './site-page-props';
  import SitePage from './SitePage.svelte';

  const { router }: SitePageProps = $props();
</script>

<SitePage page="teach">
  <Teach
    onopen={() => {
      router.leaveContent();
    }}
  />
</SitePage>
