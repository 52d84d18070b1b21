<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ContentRoute } from '../ui/routes/content-route';
  import { keepScrollPosition } from './keep-scroll-position';

  /** The scrolling part of a page under the top bar. The open run stays as it is behind it. */
  const { page, children }: { page: ContentRoute['page']; children: Snippet } = $props();
</script>

<main data-testid={page} {@attach keepScrollPosition({ page, id: null })}>
  <div>{@render children()}</div>
</main>

<style>
  main {
    position: relative;
    flex: 1;
    min-height: 0;
    overflow-y: auto;
    padding: 28px 24px 40px;
    font-size: 15px;
  }
  div {
    max-width: 1238px;
    margin-inline: auto;
  }
  main :global(h1) {
    outline: none;
  }
  @media (width < 700px) {
    main {
      padding: 18px 14px 40px;
    }
  }
</style>
