<script lang="ts">
  import { sandbox as t } from './messages/sandbox';
  import { milliseconds } from '../../../i18n/words';
  import type { Preview } from '../../../worker/protocol';

  /** What a command would do: its events, the numbers they change, and the answer that comes later. */
  const { preview }: { preview: Preview } = $props();

  const MOST = 8;
  const first = $derived(preview.sentences.slice(0, MOST));
  const rest = $derived(preview.sentences.length - first.length);
  const last = $derived(preview.sentences.at(-1));
</script>

{#if preview.notBefore !== null}<p>{t().comesAfterFrame(preview.notBefore)}</p>{/if}
<p>
  <b>{t().whatTheModelWould}</b>{#if preview.error !== null}: <code>{preview.error}</code>{/if}
</p>
<ol>
  {#each first as sentence, index (index)}<li>{sentence}</li>{/each}
</ol>
{#if rest > 0}
  <p>{t().andMoreTheLast(rest)}</p>
  <p class="last">{last}</p>
{/if}
{#if preview.later !== null}
  <p class="later">
    {t().ifNothingElseIsDone(
      milliseconds(preview.later.ms),
      preview.later.sentence,
    )}{#if preview.later.error !== null}
      <code>{preview.later.error}</code>{/if}
  </p>
{/if}
<p class="changes">
  {#if preview.changes.length === 0}{t().nothingChangesAtOnce}{:else}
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
    font: 600 12px var(--mono);
  }
  ol {
    margin: 4px 0;
    padding-left: 20px;
  }
  .changes {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 14px;
  }
  .changes span {
    font: 12px/1.5 var(--mono);
    color: var(--ink);
  }
</style>
