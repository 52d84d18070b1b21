<script lang="ts">
  import type { Snippet } from 'svelte';

  /** A part of the library that can be folded, with a count beside its name. */
  const {
    title,
    count,
    open,
    children,
  }: { title: string; count: string; open: boolean; children: Snippet } = $props();
</script>

<details {open}>
  <summary>{title} <span class="count">{count}</span></summary>
  {@render children()}
</details>

<style>
  details:not(:first-child) {
    border-top: 1px solid var(--line);
  }
  summary {
    padding: var(--space-3) 14px var(--space-2);
    cursor: pointer;
    font-size: var(--text-l);
    font-weight: 600;
  }
  .count {
    float: right;
    padding-left: var(--space-2);
    white-space: nowrap;
    font: var(--text-xs)/1.7 var(--mono);
    font-weight: 400;
  }
</style>
