<script lang="ts">
  import { counterpartOf } from '../../../content/comparisons/scenario-pairs';
  import { reachedStep } from '../../../engine/reached-step';
  import { foreign } from '../../../i18n/format';
  import { modelOf } from '../../../models/index';
  import type { LibraryEntry } from '../../../worker/protocol/library';
  import { getRunContext } from '../../run/context';
  import { comparisonHash } from '../../ui/routes/comparison-route';
  import { startHash } from './entries.svelte';
  import { library as t } from './messages/library';
  import type { LessonProgress } from './progress.svelte';
  import ProgressMark from './ProgressMark.svelte';

  interface Props {
    readonly entry: LibraryEntry;
    readonly progress: LessonProgress;
    /** For a search result: the text that matched. */
    readonly excerpt?: string | null;
  }
  const { entry, progress, excerpt = null }: Props = $props();
  const { session } = getRunContext();
  const open = $derived(session.run?.isOwn === false && !session.run.tryIt ? session.run : null);
  const isOpen = $derived(open?.scenarioId === entry.id);
  const counterpart = $derived(counterpartOf(entry.id));

  function versionOf({ version, modelId }: LibraryEntry): string {
    if (version === null) return modelOf(modelId).name;
    const { release, olderRules } = version;
    return olderRules === 0
      ? t().kafkaRelease(release)
      : t().kafkaWithOlderRules(release, olderRules);
  }
</script>

<a
  class="row"
  href={startHash(entry)}
  aria-current={isOpen ? 'true' : undefined}
  data-scenario={entry.id}
>
  <span class="number">{entry.number}</span>
  <span class="text">
    <b lang={foreign(entry.language)}>{entry.title}</b>
    <ProgressMark progress={progress.progressOf(entry.id)} />
    <span class="summary" lang={foreign(entry.language)}>{entry.summary}</span>
    {#if excerpt !== null}<span class="note">{t().excerpt(excerpt)}</span>{/if}
    {#if open !== null && isOpen}
      <span class="note" data-testid="current-step">
        {t().currentStep((reachedStep(open.beats, session.index) ?? 0) + 1, open.beats.length)}
      </span>
    {/if}
  </span>
  <span class="facts">
    <span>{entry.level === null ? '' : `${t()[entry.level]} · `}{t().minutes(entry.minutes)}</span>
    <span data-testid="model">{versionOf(entry)}</span>
  </span>
</a>
{#if counterpart !== undefined}
  {@const run = { runId: entry.id, scenarioId: entry.id, isOwn: false }}
  <a class="comparison" href={comparisonHash(run, counterpart)}>{t().sideBySide}</a>
{/if}

<style>
  .row {
    display: grid;
    grid-template-columns: 44px minmax(0, 1fr) 176px;
    gap: 2px var(--space-3);
    align-items: baseline;
    padding: 10px var(--space-4);
    color: var(--ink);
    text-decoration: none;
    outline-offset: -2px;
    /* Error names can be wider than a phone. */
    overflow-wrap: anywhere;
  }
  .row:hover {
    background: var(--bg);
  }
  .row:hover b {
    color: var(--accent);
  }
  .row[aria-current] {
    background: var(--isr);
    box-shadow: inset 3px 0 0 var(--accent);
  }
  b {
    margin-right: var(--space-1);
    font-weight: 600;
  }
  .number,
  .facts,
  .note {
    color: var(--ink2);
    font-size: var(--text-xs);
  }
  .summary {
    display: block;
    color: var(--ink2);
    font-size: var(--text-s);
  }
  .note {
    display: block;
    margin-top: var(--space-1);
    padding-left: var(--space-2);
    border-left: 2px solid var(--line2);
  }
  .facts {
    display: flex;
    flex-direction: column;
    text-align: right;
  }
  .comparison {
    display: inline-block;
    margin: 0 var(--space-4) var(--space-2) 72px;
    padding-block: 3px;
    color: var(--accent);
    font-size: var(--text-s);
  }
  @media (width < 700px) {
    .comparison {
      margin-left: 56px;
    }
    .row {
      grid-template-columns: 38px minmax(0, 1fr);
      column-gap: 6px;
      padding-inline: var(--space-3);
    }
    .facts {
      grid-column: 2;
      flex-flow: row wrap;
      column-gap: var(--space-3);
      text-align: left;
    }
  }
</style>
