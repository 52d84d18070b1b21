<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import ChunkOutlet from '../ui/ChunkOutlet.svelte';
  import ReloadButton from '../ui/ReloadButton.svelte';
  import common from '#texts/common';
  import t from '#texts/shell';
  import { investigate, saveAllWork } from './chunks';
  import { getRunContext } from '../run/context';
  import { saveFile } from '../run/run-files';
  import { getUiContext } from '../ui/context';
  import { savedWork } from '../ui/saved-work/store.svelte';
  import type { Updates } from './updates.svelte';
  import { isOwn } from '#worker/protocol/run-kind';

  const { updates, showsRun }: { updates: Updates; showsRun: boolean } = $props();
  const { session, runs } = getRunContext();
  const { dialogs } = getUiContext();
  const { failure, rescued, run } = $derived(session);
  const { offer } = $derived(updates);
  const sentence = (reason: string): string => (/[.!?]$/.test(reason) ? reason : `${reason}.`);
  const trouble = $derived(run?.storage.trouble ?? null);
  const isStorageFailing = $derived(trouble?.kind === 'quota' || trouble?.kind === 'refused');
  /** A scenario's own run cannot be lost, and behind another page “this run” would mean nothing. */
  const isRunAtRisk = $derived(showsRun && isOwn(run));
</script>

{#if failure !== null}
  {const { unopenedRunId: runId } = $derived(failure)}
  <div
    class={[
      'banner inline',
      { bad: failure.kind !== 'cancelled' && !failure.isNotice && runId === undefined },
    ]}
    role="alert"
    data-testid="failure"
  >
    <p>
      {#if failure.field !== null && failure.sentence === undefined}
        {const words = $derived(investigate.load().module?.fieldName(failure.field) ?? null)}
        {#if words === null}<code>{failure.field}</code>{/if}{`${words ?? ''}: `}
      {/if}{failure.sentence ?? sentence(failure.reason)}
      {failure.advice}
    </p>
    {#if runId !== undefined}
      <span class="inline">
        <button
          type="button"
          onclick={() => {
            runs.openRun(runId);
          }}
        >
          {t().openAnyway}
        </button>
        <button
          type="button"
          onclick={() => {
            runs.exportRun(runId);
          }}
        >
          {t().saveRun}
        </button>
        <button
          type="button"
          onclick={() => {
            dialogs.open({ kind: 'confirm-delete', runId });
          }}
        >
          {t().deleteRun}
        </button>
      </span>
    {/if}
    {#if failure.needsReload}<ReloadButton />{/if}
    {#if rescued !== null}
      <button
        type="button"
        onclick={() => {
          saveFile('isrscope-run.json', rescued);
        }}
      >
        {t().saveRun}
      </button>
    {/if}
    <button
      type="button"
      aria-label={t().closeMessage}
      onclick={() => {
        session.failure = null;
      }}
    >
      <X />
    </button>
  </div>
{/if}
{#if investigate.failed && failure?.needsReload !== true}
  <div class="banner inline bad" role="alert">
    <p>{common().chunkLoadFailed}</p>
    <ReloadButton />
  </div>
{/if}
{#if trouble !== null && (isRunAtRisk || !isStorageFailing)}
  <div class="banner inline" role="status" data-testid="storage">
    <p>
      {trouble.sentence}
    </p>
    <button
      type="button"
      onclick={() => {
        runs.exportRun(trouble.runId);
      }}
    >
      {t().saveRun}
    </button>
  </div>
{/if}
{#if savedWork.isFailing || (isStorageFailing && !isRunAtRisk)}
  <div class="banner inline" role="status" data-testid="unsaved-work">
    <p>{t().workNotSaved}</p>
    <ChunkOutlet chunk={saveAllWork}>
      {#snippet children({ default: SaveAllWork })}<SaveAllWork />{/snippet}
    </ChunkOutlet>
  </div>
{/if}
{#if offer !== 'none'}
  <div class="banner inline" role="status" data-testid="update">
    <p>
      {offer === 'ready' ? t().updateReady : t().updatedInAnotherTab}
    </p>
    <button type="button" onclick={updates.useNow}>
      {offer === 'ready' ? t().updateNow : common().reload}
    </button>
  </div>
{/if}
{#if run?.role === 'reader'}
  <div class="banner inline" role="status" data-testid="reader">
    <p>
      {t().openInAnotherTab}
    </p>
  </div>
{/if}

<style>
  .banner {
    padding: var(--space-1) var(--space-4);
    background: var(--accent-bg);
    border-bottom: 1px solid var(--socket);
  }
  .bad {
    background: var(--bad-bg);
    border-color: var(--bad);
  }
  p {
    flex: 1 1 220px;
    overflow-wrap: anywhere;
  }
</style>
