<script lang="ts">
  import { sandbox as t } from './messages/sandbox';
  import { milliseconds } from '../../../i18n/words';
  import type { Preview } from '../../../worker/protocol';

  /** What a command would do: its events, the numbers they change, and the answer that comes later. */
  const { preview, brief = false }: { preview: Preview; brief?: boolean } = $props();

  /** How many events are listed before the rest is summed up by the last one. */
  const listed = $derived(brief ? 2 : 8);
  const first = $derived(
    preview.sentences.length > listed + 1 ? preview.sentences.slice(0, listed) : preview.sentences,
  );
  const rest = $derived(preview.sentences.length - first.length);
  const last = $derived(preview.sentences.at(-1));
</script>

{#if preview.notBefore !== null}<p>{t().runsAfterFrame(preview.notBefore)}</p>{/if}
<p>
  <b>{t().previewHeading}</b>{#if preview.error !== null}: <code>{preview.error}</code>{/if}
</p>
<ol class:single={preview.sentences.length === 1}>
  {#each first as sentence, index (index)}<li>{sentence}</li>{/each}
</ol>
{#if rest > 0}
  <p>{t().moreEvents(rest)}</p>
  <p class="last">{last}</p>
{/if}
{#if preview.later !== null}
  <p class="later">
    {t().laterResponse(
      milliseconds(preview.later.ms),
      preview.later.sentence,
    )}{#if preview.later.error !== null}
      <code>{preview.later.error}</code>{/if}
  </p>
{/if}
<p class="changes">
  {#if preview.changes.length === 0}{t().noImmediateChange}{:else}
    {#each preview.changes as change (change)}<span>{change}</span>{/each}{/if}
</p>

<style>
  p {
    margin: 0 0 4px;
    color: var(--ink2);
    font-size: 13px;
  }
  .later,
  .last {
    color: var(--ink);
  }
  code {
    color: var(--bad);
    font: 600 13px var(--mono);
  }
  ol {
    margin: 4px 0;
    padding-left: 20px;
  }
  .single {
    padding: 0;
    list-style: none;
  }
  .changes {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 14px;
  }
  .changes span {
    color: var(--ink2);
  }
</style>
