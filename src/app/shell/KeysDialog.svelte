<script lang="ts">
  import { shellDialogs as t } from './messages/shell-dialogs';
  import { keyTable } from './key-table';
  import { common } from '../ui/messages/common';
  import { contentPages } from '../ui/routes/content-pages';
  import Dialog from '../ui/Dialog.svelte';
  import { MarkList } from '../drawing';

  const {
    modelId,
    onclose,
    ontour,
  }: {
    modelId: string | null;
    onclose: () => void;
    /** Begins the tour of the page; null where there is nothing to tour. */
    ontour: (() => void) | null;
  } = $props();
</script>

<Dialog title={modelId === null ? t().title : t().titleWithLegend} {onclose}>
  <dl>
    {#each keyTable() as [keys, what] (what)}
      <dt>
        {#each keys.split(/(, | to )/) as part, index (index)}
          {#if part === ', ' || part === ' to '}{part === ', ' ? part : t().rangeSeparator}{:else}
            {#each part.split(' ') as key, place (place)}<kbd>{key}</kbd>{/each}
          {/if}
        {/each}
      </dt>
      <dd>{what}</dd>
    {/each}
  </dl>
  {#if ontour !== null}
    <p><button type="button" onclick={ontour}>{t().startTour}</button></p>
  {/if}
  <p>
    {t().referencePages}
    {#each contentPages() as { page, title }, place (page)}
      {place > 0 ? ' · ' : ''}<a href={`#/${page}`}>{title}</a>
    {/each}
  </p>
  <p>{t().comparisonKeys}</p>
  {#if modelId !== null}
    <h3>{common().legend}</h3>
    <MarkList {modelId} />
  {/if}
</Dialog>

<style>
  h3 {
    font-size: var(--text-s);
    margin: var(--space-4) 0 6px;
  }
  kbd + kbd {
    margin-left: var(--space-1);
  }
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 6px var(--space-4);
    margin: 0;
    font-size: var(--text-xs);
  }
  p {
    margin: 14px 0 0;
    font-size: var(--text-xs);
    line-height: 1.8;
  }
  a {
    color: var(--accent);
  }
  dd {
    margin: 0;
    color: var(--ink2);
  }
</style>
