<script lang="ts">
  import type { Snippet } from 'svelte';

  /** One of the fields of the presenter's window: a head and what it says. */
  const {
    label,
    head,
    aside,
    children,
  }: { label: string; head: Snippet; aside?: Snippet; children: Snippet } = $props();
</script>

<section aria-label={label}>
  <header>
    <h2>{@render head()}</h2>
    {@render aside?.()}
  </header>
  {@render children()}
</section>

<style>
  section {
    display: flex;
    flex-direction: column;
    min-height: 0;
    border: 1px solid var(--line2);
    border-radius: var(--radius-l);
    background: var(--surface);
    overflow: hidden;
  }
  header {
    display: flex;
    align-items: baseline;
    justify-content: space-between;
    gap: var(--space-2);
    padding: 6px 14px;
    border-bottom: 1px solid var(--line);
  }
  h2 {
    margin: 0;
    font-size: var(--text-m);
  }
  h2 :global(b) {
    padding: 1px 6px;
    border: 2px solid var(--accent);
    border-radius: var(--radius-s);
    background: var(--accent);
    color: var(--on-accent);
    font-size: var(--text-xs);
  }
  h2 :global(.to-come) {
    background: none;
    color: var(--accent);
  }
  header > :global(span) {
    flex: none;
    max-width: 50%;
    color: var(--ink2);
    font-size: var(--text-xs);
  }
  section > :global(.caption) {
    margin: 0;
    padding: 6px 14px;
    border-top: 1px solid var(--line);
    font-size: var(--text-s);
    line-height: 1.3;
  }
  section > :global(.body) {
    margin: 0;
    padding: var(--space-2) 14px;
    overflow: auto;
    font-size: var(--text-m);
    line-height: 1.45;
  }
</style>
