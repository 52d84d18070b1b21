<script lang="ts">
  import { library as t } from './messages/library';
  import type { RunSummary } from '../../../worker/protocol';
  import { ACCEPTED_FILES, getFileOpener } from '../../ui/file-opener';
  import ListSection from '../../ui/ListSection.svelte';
  import ListRow from '../../ui/ListRow.svelte';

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
  <ol>
    {#each listed as own (own.runId)}
      <li class="own">
        <ListRow
          current={openId === own.runId}
          title={own.problem ?? t().commandCount(own.steps)}
          onclick={() => {
            onrun(own.runId);
          }}
        >
          <span class="tick" aria-hidden="true">{own.problem === null ? '↳' : '!'}</span>
          <span class="wide">{own.title}</span>
        </ListRow>
        <button
          type="button"
          class="small"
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
          class="small"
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
      <li class="quiet">{t().noRuns}</li>
    {/each}
  </ol>
{/snippet}

<ListSection title={t().myRuns} count={String(saved.length)} open>
  {@render list(saved)}
  <label class="file">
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
</ListSection>
{#if attempts.length > 0}
  <ListSection title={t().attempts} count={String(attempts.length)} open={false}>
    {@render list(attempts)}
  </ListSection>
{/if}

<style>
  ol {
    list-style: none;
    margin: 0;
    padding: 0 0 6px;
  }
  .wide {
    grid-column: 2 / -1;
    overflow-wrap: anywhere;
  }
  .own {
    display: grid;
    grid-template-columns: 1fr auto auto;
  }
  .small {
    border: 0;
    background: none;
    min-width: 26px;
    padding: 0 var(--space-1);
    color: var(--ink2);
  }
  .quiet {
    padding: 2px 14px var(--space-2);
    color: var(--ink2);
  }
  .file {
    display: block;
    padding: 0 14px 10px;
    color: var(--ink2);
  }
  .file input {
    display: block;
    max-width: 100%;
    font-size: var(--text-xs);
    margin-top: 2px;
  }
</style>
