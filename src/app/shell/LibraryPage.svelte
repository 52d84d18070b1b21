<script lang="ts">
  import Library from '../features/library/Library.svelte';
  import type { SitePageProps } from './site-page-props';
  import SitePage from './SitePage.svelte';

  const { router, route, progress }: SitePageProps = $props();
  // Derived, so that typing does not count as navigation.
  const id = $derived(route.id);
</script>

<SitePage page="library" {id}>
  <Library
    {progress}
    bind:query={
      () => router.content?.query ?? '',
      (query: string) => {
        router.content = { page: 'library', id, at: null, query };
      }
    }
  />
</SitePage>
