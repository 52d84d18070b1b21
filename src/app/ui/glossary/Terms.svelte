<script lang="ts">
  import BreakableName from '../BreakableName.svelte';
  import { markedText } from './term-lookup.svelte';

  interface Props {
    readonly text: string;
    /** Opens an entry where one reads; without it the entry is opened in the glossary's page. */
    readonly onterm?: (id: string, link: HTMLElement) => void;
  }
  const { text, onterm }: Props = $props();
  /** Plain text first, if only an empty one: words and links then keep their places from one sentence to the next. */
  const parts = $derived.by(() => {
    const marked = markedText(text);
    return typeof marked[0] === 'string' ? marked : ['', ...marked];
  });
</script>

{#each parts as part, at (at)}
  {#if typeof part === 'string'}
    <BreakableName text={part} />
  {:else}
    <a
      href={`#/glossary/${part.id}`}
      onclick={(event) => {
        // With a key held the browser opens the page itself.
        if (onterm === undefined || event.ctrlKey || event.metaKey || event.shiftKey) return;
        event.preventDefault();
        onterm(part.id, event.currentTarget);
      }}
    >
      <BreakableName text={part.text} />
    </a>
  {/if}
{/each}

<style>
  a {
    color: inherit;
    text-decoration: underline dotted var(--ink3);
    text-decoration-thickness: 1px;
    text-decoration-skip-ink: none;
    text-underline-offset: 3px;
  }
  a:hover {
    text-decoration: underline solid var(--accent);
  }
</style>
