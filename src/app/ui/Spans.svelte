<script lang="ts">
  import type { Spans } from '#lessons/scenario';

  /** A line of a document. Its parts are text, and never markup. */
  const { spans }: { spans: Spans } = $props();
  const TAGS = { strong: 'strong', emphasis: 'em', code: 'code' } as const;
</script>

<!-- prettier-ignore -->
{#each spans as { text, style }, at (at)}{#if style === undefined}{text}{:else}<svelte:element this={TAGS[style]}>{text}</svelte:element>{/if}{/each}
