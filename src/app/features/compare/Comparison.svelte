<script lang="ts">
  import { foreign } from '../../../i18n/format';
  import { compare as t } from './messages/compare';
  import { untrack } from 'svelte';
  import type { ContentRoute } from '../../ui/routes/content-route';
  import { actionOf } from '../../ui/keys';
  import { ComparedRuns } from './compared-runs.svelte';
  import Changes from '../reference/Changes.svelte';
  import ComparedFacts from './ComparedFacts.svelte';
  import ComparedStage from './ComparedStage.svelte';
  import InstantSlider from './InstantSlider.svelte';
  import { scenarioLink } from '../reference/scenario-link';
  import { getRunContext } from '../../run/context';

  /** Two runs of the same commands, before and after a change, on one axis of virtual time. */
  const {
    route,
    id,
    onroute,
  }: { route: ContentRoute; id: string; onroute: (route: ContentRoute) => void } = $props();
  const { session } = getRunContext();
  const runs = new ComparedRuns(session);
  const shown = $derived(runs.shown?.comparison.id === id ? runs.shown : null);

  /** The address says which instant is shown; it changes by stepping, by Back and by hand. */
  function follow(): void {
    const wanted = route;
    void untrack(() => runs.show(wanted));
  }
  const story = $derived(
    shown === null || shown.comparison.scenarioId === null
      ? null
      : scenarioLink(session.catalogue, {
          scenarioId: shown.comparison.scenarioId,
          beat: null,
        }),
  );

  function seek(at: number): void {
    if (shown === null) return;
    onroute({ page: 'kips', id, at: Math.min(Math.max(0, at), shown.instants - 1) });
  }

  function keydown(event: KeyboardEvent): void {
    const target = event.target instanceof Element ? event.target : null;
    const action = actionOf({
      key: event.key,
      shiftKey: event.shiftKey,
      modified: event.ctrlKey || event.altKey || event.metaKey,
      // There is nothing to take back here.
      control: false,
      typing: (target?.closest('input, dialog') ?? null) !== null,
      pressing: false,
    });
    if (shown === null || action === null) return;
    // Counted from what was asked for last: the answer may be on its way.
    if (action.do === 'step') seek((route.at ?? shown.at) + action.direction);
    else if (action.do === 'end') seek(action.which === 'start' ? 0 : shown.instants - 1);
    else return;
    event.preventDefault();
  }
</script>

<svelte:window onkeydown={keydown} />

<div class="wide" {@attach follow}>
  {#if shown !== null}
    {@const { comparison, before, after, parts } = shown}
    <p class="up"><a href="#/kips">{t().backToChanges}</a></p>
    <h1 tabindex="-1" lang={foreign('en')}>{comparison.title}</h1>
    <p class="claim" lang={foreign('en')}>
      {comparison.claim}
      <Changes ids={comparison.changes} />
    </p>
    <div class="pair">
      {#each [{ side: comparison.before, runs: before }, { side: comparison.after, runs: after }] as { side, runs: frames } (side.name)}
        <ComparedStage
          {frames}
          internals={shown.internals}
          title={side.name}
          onfit={(columns: number) => {
            runs.fit(columns);
          }}
        />
      {/each}
    </div>
    <p class="visually-hidden" aria-live="polite" data-testid="spoken-pair">
      {comparison.before.name}: {before.frame.sentence}
      {comparison.after.name}: {after.frame.sentence}
    </p>
    <ComparedFacts facts={shown.facts} before={comparison.before} after={comparison.after} />
    <p class="more">
      {#if story !== null}
        {t().fullScenarioLabel} <a href={story.href}>{story.text}</a>.
      {/if}
      {#if comparison.recordings.length > 0}
        {t().recordedOnRealClusters} <span class="mono">{comparison.recordings.join(', ')}</span>.
        {comparison.recorded ? t().recordingNote : ''}
      {/if}
      {#if !comparison.recorded}
        {t().singleRuleNote}
      {/if}
    </p>
    <InstantSlider
      at={shown.at}
      instants={shown.instants}
      nowMs={shown.nowMs}
      {parts}
      onseek={seek}
    />
  {:else if runs.refusal !== null}
    <h1 tabindex="-1">{t().notFoundTitle}</h1>
    <p role="alert">{runs.refusal}. <a href="#/kips">{t().allChangesLink}</a></p>
  {:else}
    <p role="status">{t().runningBoth}</p>
  {/if}
</div>

<style>
  .up,
  .claim,
  .more {
    margin: 0;
    font-size: 14px;
  }
  a {
    color: var(--accent);
  }
  h1 {
    margin: 2px 0 4px;
    font-size: 20px;
    line-height: 1.25;
  }
  h1:focus-visible {
    outline: none;
  }
  .claim {
    max-width: 150ch;
  }
  .pair {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 16px;
    margin-top: 10px;
  }
  .more {
    margin: 14px 0;
    font-size: 13px;
    color: var(--ink2);
  }
  .mono {
    font: 13px var(--mono);
    overflow-wrap: anywhere;
  }
  @media (width < 900px) {
    .pair {
      grid-template-columns: 1fr;
    }
  }
  @media (width < 760px) {
    .up a {
      display: inline-block;
      padding-block: 10px;
    }
  }
</style>
