<script lang="ts">
  import type { Snippet } from 'svelte';

  /** A search result that gives its answer in place, and links to the page that it comes from. */
  interface Props {
    /** What kind of answer it is. */
    readonly label: string;
    readonly title: string;
    /** The title's language, if it is not the page's. */
    readonly lang?: string | undefined;
    readonly href: string;
    readonly children: Snippet;
  }
  const { label, title, lang, href, children }: Props = $props();
</script>

<div class="row">
  <div class="head">
    <a {href} {lang}>{title}</a>
    <span>{label}</span>
  </div>
  <div class="answer">{@render children()}</div>
</div>

<style>
  .row {
    /* The text starts where a scenario's title does. */
    padding: var(--space-2) var(--space-4) var(--space-3) 72px;
    overflow-wrap: anywhere;
  }
  .head {
    display: flex;
    justify-content: space-between;
    align-items: baseline;
    gap: var(--space-3);
  }
  a {
    padding-block: 2px;
    color: var(--accent);
    font-weight: 600;
  }
  span {
    flex: none;
    padding: 1px var(--space-2);
    border: 1px solid var(--line2);
    border-radius: var(--radius-l);
    color: var(--ink2);
    font-size: var(--text-xs);
  }
  .answer {
    max-width: 80ch;
    font-size: var(--text-s);
  }
  @media (width < 700px) {
    .row {
      padding-inline: var(--space-3);
    }
    a {
      padding-block: 10px;
    }
  }
</style>
