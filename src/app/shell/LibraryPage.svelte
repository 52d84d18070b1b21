<script lang="ts">
  import type { LessonProgress } from '../features/library/progress.svelte';
  import RunList from '../features/library/RunList.svelte';
  import ScenarioList from '../features/library/ScenarioList.svelte';
  import { getRunContext } from '../run/context';
  import { getUiContext } from '../ui/context';
  import { contentTitle } from '../ui/routes/content-pages';
  import { keepScrollPosition } from './keep-scroll-position';

  /** The scenarios, the exercises and the user's own runs. The open run stays as it is behind this page. */
  const { progress }: { progress: LessonProgress } = $props();
  const { session, runs } = getRunContext();
  const { dialogs } = getUiContext();
  const { catalogue, run } = $derived(session);
</script>

<main data-testid="scenarios" {@attach keepScrollPosition({ page: 'library', id: null })}>
  <div class="columns">
    <h1 tabindex="-1">{contentTitle('library')}</h1>
    {#if catalogue !== null}
      <div class="runs">
        <RunList
          runs={catalogue.runs}
          openId={run?.runId ?? null}
          onrun={runs.openRun}
          onimport={runs.importFile}
          onexport={runs.exportRun}
          ondelete={(runId: string) => {
            dialogs.open({ kind: 'confirm-delete', runId });
          }}
        />
      </div>
      <ScenarioList
        {catalogue}
        {run}
        index={session.index}
        progressOf={(id: string) => progress.progressOf(id)}
        onscenario={runs.openScenario}
        onexercise={(exerciseId: string) => {
          dialogs.open({ kind: 'exercise', exerciseId });
        }}
      />
    {/if}
  </div>
</main>

<style>
  main {
    position: relative;
    flex: 1;
    min-height: 0;
    overflow-y: auto;
    padding: 20px 14px 48px;
  }
  .columns {
    display: grid;
    grid-template-columns: 100%;
    gap: 16px 24px;
    max-width: 1200px;
    margin-inline: auto;
  }
  h1 {
    grid-column: 1 / -1;
    margin: 0;
    font-size: 24px;
    outline: none;
  }
  .runs {
    align-self: start;
    border: 1px solid var(--line);
    border-radius: 12px;
    background: var(--surface);
  }
  @media (width >= 900px) {
    .columns {
      grid-template-columns: 300px minmax(0, 1fr);
    }
    .runs {
      position: sticky;
      top: 0;
      max-height: calc(100dvh - 96px);
      overflow-y: auto;
    }
  }
</style>
