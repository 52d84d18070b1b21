<script lang="ts">
  import Check from './Check.svelte';
  import { visit } from './visit';
  import type { ToolPageProps } from '#app/run/page-tool';
  import SitePage from '#app/shell/SitePage.svelte';
  import { untrack } from 'svelte';

  const { router }: ToolPageProps = $props();

  // Without settings, the URL continues with those that were shown last.
  untrack(() => {
    if (router.content?.query === undefined && visit.query !== '')
      router.content = { page: 'check', id: null, at: null, query: visit.query };
  });
</script>

<SitePage page="check">
  <Check query={router.content?.page === 'check' ? (router.content.query ?? '') : visit.query} />
</SitePage>
