<script lang="ts">
  import type { Snippet } from 'svelte';
  import Layout from './Layout.svelte';

  /** A page of headings and paragraphs, below the list that leads to it. */
  interface Props {
    readonly root: string;
    readonly translation: string | null;
    readonly parent: { readonly path: string; readonly title: string };
    readonly children: Snippet;
  }
  const { root, translation, parent, children }: Props = $props();
</script>

<Layout {root} {translation}>
  <p class="place"><a href={root + parent.path}>{parent.title}</a></p>
  <div>{@render children()}</div>
</Layout>

<style>
  .place {
    margin: 0 0 6px;
    font-size: var(--text-m);
  }
  .place a {
    color: var(--ink2);
  }
  div :global(h2) {
    margin: var(--space-6) 0 6px;
    font-size: var(--heading-m);
    line-height: 1.25;
  }
  div :global(:where(p)) {
    margin: 0 0 var(--space-3);
  }
  div :global(ul) {
    margin: 0;
    padding: 0;
    font-size: var(--text-l);
    list-style: none;
  }
  div :global(li) {
    margin-bottom: 10px;
  }
</style>
