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
  {@render children()}
</Layout>
