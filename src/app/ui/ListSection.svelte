<script lang="ts">
  import type { Snippet } from 'svelte';

  /** A part of the list at the left that can be folded, with a count beside its name. */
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
  details {
    border-top: 1px solid var(--line);
  }
  summary {
    padding: 7px 14px;
    cursor: pointer;
    font-size: 13px;
    color: var(--ink2);
  }
  .count {
    float: right;
    padding-left: 8px;
    white-space: nowrap;
    font: 11px/1.7 var(--mono);
    font-weight: 400;
  }
</style>
