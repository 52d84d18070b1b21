<script lang="ts">
  import { library as t } from './messages/library';
  import type { RunSummary } from '#worker/protocol/index';
  import { ACCEPTED_FILES, getFileOpener } from '../../ui/file-opener';

  const {
    runs,
    openId,
    onrun,
    onexport,
    ondelete,
  }: {
    runs: readonly RunSummary[];
    openId: string | null;
    onrun: (runId: string) => void;
    onexport: (runId: string) => void;
    ondelete: (runId: string) => void;
  } = $props();
  const openFiles = getFileOpener();
  const saved = $derived(runs.filter(({ isAttempt }) => !isAttempt));
  const attempts = $derived(runs.filter(({ isAttempt }) => isAttempt));
</script>

{#snippet list(listed: readonly RunSummary[])}
  <ol class="bare">
    {#each listed as own (own.runId)}
      <li class="own">
        <button
          type="button"
          class="item"
          aria-current={openId === own.runId ? 'true' : undefined}
          title={own.problem ?? t().commandCount(own.steps)}
          onclick={() => {
            onrun(own.runId);
          }}
        >
          {#if own.problem !== null}<b class="error" aria-hidden="true">!</b>{/if}
          {own.title}
        </button>
        <button
          type="button"
          class="text-button"
          aria-label={t().saveRun(own.title)}
          title={t().saveTooltip}
          onclick={() => {
            onexport(own.runId);
          }}
        >
          ↓
        </button>
        <button
          type="button"
          class="text-button"
          aria-label={t().deleteRun(own.title)}
          title={t().deleteTooltip}
          onclick={() => {
            ondelete(own.runId);
          }}
        >
          ×
        </button>
      </li>
    {:else}
      <li class="muted">{t().noRuns}</li>
    {/each}
  </ol>
{/snippet}

<details open>
  <summary><b>{t().myRuns}</b> <span class="badge">{saved.length}</span></summary>
  {@render list(saved)}
  <label class="field muted">
    <span>{t().openFile}</span>
    <input
      type="file"
      accept={ACCEPTED_FILES}
      onchange={(event) => {
        openFiles([...(event.currentTarget.files ?? [])]);
        event.currentTarget.value = '';
      }}
    />
  </label>
</details>
{#if attempts.length > 0}
  <details>
    <summary><b>{t().attempts}</b> <span class="badge">{attempts.length}</span></summary>
    {@render list(attempts)}
  </details>
{/if}

<style>
  .own {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 28px 28px;
  }
  summary,
  .muted {
    padding: var(--space-2) var(--space-3);
  }
</style>
