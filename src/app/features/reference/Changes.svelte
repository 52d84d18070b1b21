<script lang="ts">
  import { proposalHref } from '../../../content/comparisons/kip-links';

  /** Proposals and issues by their ids, as links to their own pages. */
  const { ids }: { ids: readonly string[] } = $props();
</script>

{#each ids as id, place (id)}
  {@const href = proposalHref(id)}
  {#if place > 0}<span>, </span>{/if}
  {#if href === null}<span class="id">{id}</span>
  {:else}<a class="id" {href} rel="noreferrer external">{id}</a>{/if}
{/each}

<style>
  .id {
    font: var(--text-xs) var(--mono);
    white-space: nowrap;
    color: var(--ink2);
  }
</style>
