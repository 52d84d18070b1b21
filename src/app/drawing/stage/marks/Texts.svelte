<svelte:options namespace="svg" />

<script lang="ts">
  import { SMALLEST_TYPE, type Text } from '../layout/labels';
  import Numbers from './Numbers.svelte';

  const { texts }: { texts: readonly Text[] } = $props();
</script>

<!-- Colours are classes, because the browser parses all of an element's presentation attributes again when one changes. -->
{#each texts as text, index (index)}
  {#if text.shape !== undefined}
    <Numbers {text} />
  {:else}
    <text
      x={text.x}
      y={text.y + (text.size ?? SMALLEST_TYPE) * 0.36}
      font-size={text.size ?? SMALLEST_TYPE}
      text-anchor={text.anchor}
      opacity={text.opacity}
      class="{text.tone ?? 'ink'} {text.bold === true ? 'bold' : ''} {text.mono === true
        ? 'mono'
        : ''}"
    >
      {text.text}
    </text>
  {/if}
{/each}

<style>
  .ink {
    fill: var(--ink);
  }
  .ink2 {
    fill: var(--ink2);
  }
  .accent {
    fill: var(--accent);
  }
  .ok {
    fill: var(--ok);
  }
  .warn {
    fill: var(--warn);
  }
  .bad {
    fill: var(--bad);
  }
  .bold {
    font-weight: 600;
  }
</style>
