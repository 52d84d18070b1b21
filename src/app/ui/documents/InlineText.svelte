<script lang="ts">
  import type { Inline } from './document';

  /** Inline parts of a text of docs/ that names no place of the product. */
  const { text }: { text: readonly Inline[] } = $props();
</script>

{#each text as part, place (place)}
  {#if typeof part === 'string'}
    {part}
  {:else if part.kind === 'strong'}
    <strong>{part.text}</strong>
  {:else if part.kind === 'emphasis'}
    <em>{part.text}</em>
  {:else if part.kind === 'link'}
    <a href={part.href}>{part.text}</a>
  {:else}
    <code>{part.text}</code>
  {/if}
{/each}

<style>
  code {
    font: var(--code-size, var(--text-xs)) var(--mono);
    overflow-wrap: anywhere;
  }
</style>
