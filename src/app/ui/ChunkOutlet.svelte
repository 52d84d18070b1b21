<script lang="ts" generics="Module">
  import type { Snippet } from 'svelte';
  import type { Chunk } from './chunk.svelte';
  import { common as t } from './messages/common';

  interface Props {
    readonly chunk: Chunk<Module>;
    readonly children: Snippet<[Module]>;
    /** Replaces the general message for a chunk that could not be loaded. */
    readonly failed?: Snippet;
  }
  const { chunk, children, failed }: Props = $props();

  $effect.pre(() => {
    chunk.load();
  });
</script>

{#if chunk.module !== null}
  {@render children(chunk.module)}
{:else if chunk.failed && failed !== undefined}
  {@render failed()}
{:else if chunk.failed}
  <p role="alert">{t().chunkLoadFailed}</p>
{/if}
