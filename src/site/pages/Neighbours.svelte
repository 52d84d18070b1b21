<script lang="ts">
  import type { LibraryEntry } from '../../worker/protocol/library';
  import { articleOfEntry, contents } from '../links';
  import { site as t } from '../messages/site';

  /** The links at the end of an article. Before the first article and after the last, they lead to the contents. */
  interface Props {
    readonly root: string;
    readonly previous: LibraryEntry | undefined;
    readonly next: LibraryEntry | undefined;
  }
  const { root, previous, next }: Props = $props();
</script>

{#snippet link(rel: 'prev' | 'next', label: string, entry: LibraryEntry | undefined)}
  <a class={rel} {rel} href={root + (entry === undefined ? contents() : articleOfEntry(entry))}>
    <span>{label}</span>
    <b>{entry?.title ?? t().contents}</b>
  </a>
{/snippet}

<nav aria-label={t().otherPages}>
  {@render link('prev', t().previous, previous)}
  {@render link('next', t().next, next)}
</nav>

<style>
  nav {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: var(--space-3);
    margin-top: 20px;
  }
  a {
    padding: var(--space-3) var(--space-4);
    border: 1px solid var(--line2);
    border-radius: var(--radius-l);
    font-size: var(--text-l);
    line-height: 1.35;
    text-decoration: none;
  }
  a:hover,
  .next {
    border-color: var(--accent);
  }
  .next {
    text-align: right;
  }
  span {
    display: block;
    color: var(--ink2);
    font-size: var(--text-s);
  }
  @media print {
    nav {
      display: none;
    }
  }
</style>
