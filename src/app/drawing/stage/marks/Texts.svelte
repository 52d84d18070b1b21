<svelte:options namespace="svg" />

<script lang="ts">
  import { SMALLEST_TYPE, type Text } from '../layout/labels';

  const { texts }: { texts: readonly Text[] } = $props();
</script>

{#each texts as { text, x, y, size = SMALLEST_TYPE, tone = 'ink', bold, mono, anchor }, index (index)}
  <text
    {x}
    y={y + size * 0.36}
    font-size={size}
    font-weight={bold === true ? 600 : undefined}
    text-anchor={anchor}
    class:mono
    fill="var(--{tone})">{text}</text
  >
{/each}
