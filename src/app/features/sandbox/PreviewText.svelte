<script lang="ts">
  import type { Preview } from '../../../worker/protocol';
  import { sandbox as t } from './messages/sandbox';

  /** What a command would do, with the events that lead there behind a disclosure. */
  let { preview, isOpen = $bindable() }: { preview: Preview; isOpen: boolean } = $props();
  const { summary, sentences, omitted, notBefore } = $derived(preview);
</script>

<p class="summary"><b>{t().previewHeading}</b> {summary}</p>
<details bind:open={isOpen}>
  <summary>{t().previewEvents}</summary>
  {#if notBefore !== null}<p>{t().runsAfterEvents}</p>{/if}
  <ol>
    {#each sentences as sentence, index (index)}
      {#if omitted > 0 && index === sentences.length - 1}
        <li class="omitted">{t().moreEvents(omitted)}</li>
        <li value={sentences.length + omitted}>{sentence}</li>
      {:else}
        <li>{sentence}</li>
      {/if}
    {/each}
  </ol>
</details>

<style>
  p {
    margin: 0 0 var(--space-1);
  }
  .summary {
    font-size: var(--text-s);
  }
  b {
    display: block;
    color: var(--ink2);
    font-size: var(--text-xs);
  }
  summary {
    padding-block: var(--space-1);
    color: var(--ink2);
    cursor: pointer;
  }
  ol {
    margin: var(--space-1) 0;
    padding-left: 36px;
  }
  .omitted {
    color: var(--ink2);
    list-style: none;
  }
</style>
