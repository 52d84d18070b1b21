<script lang="ts">
  import t from '#texts/notes';
  import type { Source } from '#worker/protocol/index';
  import { sourceLink } from './layout/source-link';

  /** What the open scenario is taken from. */
  const { sources }: { sources: readonly Source[] } = $props();
  const links = $derived(sources.map(sourceLink));
</script>

<section aria-labelledby="taken-from" data-testid="sources">
  <h3 id="taken-from">{t().sourcesHeading}</h3>
  <ul class="bare">
    {#each links as { text, href } (text)}
      <li class="option">
        {#if href === null}
          {text}
        {:else}
          <a class="option" {href} target="_blank" rel="noopener">
            {text}<span aria-hidden="true">↗</span><span class="visually-hidden">
              {t().newTabSuffix}
            </span>
          </a>
        {/if}
      </li>
    {/each}
  </ul>
</section>

<style>
  ul {
    overflow-wrap: anywhere;
  }
</style>
