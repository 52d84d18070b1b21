<script lang="ts">
  import { notes as t } from './messages/notes';
  import type { Source } from '../../../worker/protocol';
  import { sourceLink } from './layout/source-link';

  /** What the open scenario is taken from. */
  const { sources }: { sources: readonly Source[] } = $props();
  const links = $derived(sources.map(sourceLink));
</script>

<section aria-labelledby="taken-from" data-testid="sources">
  <h3 id="taken-from">{t().sourcesHeading}</h3>
  <ul>
    {#each links as { text, href } (text)}
      <li>
        {#if href === null}
          {text}
        {:else}
          <a {href} target="_blank" rel="noopener">
            {text}<span class="arrow" aria-hidden="true">↗</span><span class="visually-hidden">
              {t().newTabSuffix}
            </span>
          </a>
        {/if}
      </li>
    {/each}
  </ul>
</section>

<style>
  h3 {
    margin: var(--space-4) 0 2px;
    font-size: var(--text-xs);
  }
  ul {
    list-style: none;
    margin: 0;
    padding: 0;
    font-size: var(--text-xs);
    color: var(--ink);
    overflow-wrap: anywhere;
  }
  li {
    display: flex;
    align-items: center;
    min-height: 24px;
  }
  a {
    color: var(--accent);
    padding: 3px 0;
  }
  .arrow {
    margin-left: 0.3em;
  }
  @media (width < 1024px) {
    li {
      min-height: 44px;
    }
    a {
      display: flex;
      align-items: center;
      min-height: 44px;
    }
  }
</style>
