<script lang="ts">
  import type { Snippet } from 'svelte';

  /** A row of the library: scenario, exercise or run. */
  const {
    title,
    lang,
    current = false,
    onclick,
    children,
  }: {
    title?: string;
    /** The language of title and words; undefined: the page’s. */
    lang?: string | undefined;
    /** What is open; it is scrolled into view. */
    current?: boolean;
    onclick: () => void;
    children: Snippet;
  } = $props();

  /** The open one may stand below the edge of the list; what it shows of the open run comes a frame later. */
  function reveal(node: HTMLElement): () => void {
    // An observer reports the first size too, once the page is laid out anyway.
    const grown = new ResizeObserver(() => {
      node.scrollIntoView({ block: 'nearest' });
    });
    grown.observe(node);
    return () => {
      grown.disconnect();
    };
  }
</script>

<button
  type="button"
  class="row"
  aria-current={current ? 'true' : undefined}
  {title}
  {lang}
  {@attach current ? reveal : null}
  {onclick}
>
  {@render children()}
</button>

<style>
  .row {
    display: grid;
    grid-template-columns: 14px 52px minmax(0, 1fr);
    gap: 2px var(--space-1);
    align-items: center;
    width: 100%;
    min-height: var(--row-height);
    padding: 7px 14px;
    border: 0;
    border-radius: 0;
    background: none;
    text-align: left;
    font-size: var(--text-m);
    font-weight: 500;
    outline-offset: -2px;
    /* Error names are longer than the list is wide. */
    overflow-wrap: anywhere;
  }
  .row:hover {
    background: var(--bg);
  }
  .row[aria-current] {
    scroll-margin: 70px;
    background: var(--isr);
    box-shadow: inset 3px 0 0 var(--accent);
    color: var(--ink);
    font-weight: 700;
  }
</style>
