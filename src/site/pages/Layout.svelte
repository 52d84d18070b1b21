<script lang="ts">
  import type { Snippet } from 'svelte';
  import SiteBar from './SiteBar.svelte';

  /** The bar and the column of text that all articles share. */
  interface Props {
    readonly root: string;
    readonly translation: string | null;
    readonly children: Snippet;
  }
  const { root, translation, children }: Props = $props();
</script>

<div class="page">
  <SiteBar {root} {translation} />
  <main>{@render children()}</main>
</div>

<style>
  .page {
    min-height: 100%;
    background: var(--surface);
  }
  main {
    --column: 720px;
    --margin: 16px;
    position: relative;
    max-width: calc(var(--column) + 2 * var(--margin));
    margin-inline: auto;
    padding: 32px var(--margin) 64px;
    font-size: var(--text-xl);
    line-height: 1.6;
    overflow-wrap: break-word;
  }
  main :global(h1) {
    margin: 0 0 var(--space-3);
    font-size: var(--heading-xl);
    line-height: 1.15;
    letter-spacing: -0.02em;
  }
  :where(main) :global(:where(a)) {
    color: var(--accent);
  }
  @media (width < 760px) {
    main {
      padding-top: 18px;
      font-size: var(--text-l);
      line-height: 1.5;
    }
    main :global(h1) {
      font-size: var(--heading-l);
    }
  }
  @media print {
    main {
      max-width: none;
      padding: 0 12mm;
      font-size: 11pt;
    }
    .page > :global(header) {
      display: none;
    }
  }
</style>
