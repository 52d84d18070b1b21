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
    font-size: 15px;
  }
  .place a {
    color: var(--ink2);
  }
  div :global(h2) {
    margin: 40px 0 6px;
    font-size: 22px;
    line-height: 1.25;
  }
  div :global(:where(p)) {
    margin: 0 0 12px;
  }
  div :global(ul) {
    margin: 0;
    padding: 0;
    font-size: 16px;
    list-style: none;
  }
  div :global(li) {
    margin-bottom: 10px;
  }
</style>
