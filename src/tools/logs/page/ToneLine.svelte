<script lang="ts">
  /** A sentence beside the mark of its tone. */
  import type { ComponentProps, Snippet } from 'svelte';
  import ToneMark from './ToneMark.svelte';

  const { tone, children }: ComponentProps<typeof ToneMark> & { children: Snippet } = $props();
</script>

<p><ToneMark {tone} /> <span>{@render children()}</span></p>

<style>
  p {
    display: flex;
    align-items: baseline;
    gap: var(--space-2);
    overflow-wrap: anywhere;
  }
</style>
