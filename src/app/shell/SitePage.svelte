<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ContentRoute } from '../ui/routes/content-route';
  import { keepScrollPosition } from './keep-scroll-position';

  /** The scrolling part of a page under the top bar. The open run stays as it is behind it. */
  interface Props {
    readonly page: ContentRoute['page'];
    /** The part of the page that the URL names. */
    readonly id?: string | null;
    /** `text` is a narrower column for reading, and `full` has no margins. */
    readonly layout?: 'wide' | 'text' | 'full';
    readonly children: Snippet;
  }
  const { page, id = null, layout = 'wide', children }: Props = $props();
</script>

<main class={layout} data-testid={page} {@attach keepScrollPosition({ page, id })}>
  <div class={{ flow: layout !== 'full' }}>{@render children()}</div>
</main>

<style>
  main {
    position: relative;
    flex: 1;
    min-height: 0;
    overflow-y: auto;
  }
  .wide,
  .text {
    --section-heading: var(--heading-s);
    --subsection-heading: var(--text-l);
    padding: var(--space-5) var(--space-5) var(--space-6);
    font-size: var(--text-m);
  }
  .full {
    /* Keeps a focused element clear of a comparison's sticky controls. */
    scroll-padding-bottom: 180px;
  }
  div {
    max-width: 1238px;
    margin-inline: auto;
  }
  .text > div {
    max-width: 1040px;
  }
  .full > div {
    display: contents;
  }

  main :global(:is(h2, h3)) {
    scroll-margin-top: 14px;
  }
  @media (width < 700px) {
    .wide,
    .text {
      padding: var(--space-4) var(--space-4) var(--space-6);
    }
  }
  /* Prints the whole page without the bars above it, in black on white in any theme. */
  @media print {
    :global(.page.reading) {
      display: block;
      height: auto;
      overflow: visible;
      --ink: #000;
      --ink2: #333;
      --line: #999;
      --card: #fff;
      color: #000;
    }
    :global(html:has(.page.reading)),
    :global(html:has(.page.reading) body) {
      height: auto;
      background: #fff;
    }
    :global(.page.reading > :has(~ main)) {
      display: none;
    }
    main:is(.wide, .text, .full) {
      overflow: visible;
      padding: 0;
    }
  }
</style>
