<script lang="ts" module>
  import t from '#texts/common';

  export { loadFailure, reloadButton };
</script>

<script lang="ts" generics="Module">
  import type { Snippet } from 'svelte';
  import type { Chunk } from './chunk.svelte';

  interface Props {
    readonly chunk: Chunk<Module>;
    readonly children: Snippet<[Module]>;
    /** Replaces the general message for a chunk that could not be loaded. */
    readonly failed?: Snippet;
  }
  const { chunk, children, failed }: Props = $props();
  const loaded = $derived(chunk.load());
</script>

{#snippet reloadButton()}
  <button
    type="button"
    onclick={() => {
      location.reload();
    }}
  >
    {t().reload}
  </button>
{/snippet}

{#snippet loadFailure()}
  <p class="inline" role="alert">{t().chunkLoadFailed} {@render reloadButton()}</p>
{/snippet}

{#if loaded.module !== null}
  {@render children(loaded.module)}
{:else if loaded.failed && failed !== undefined}
  {@render failed()}
{:else if loaded.failed}
  {@render loadFailure()}
{/if}
