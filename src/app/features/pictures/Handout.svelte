<script lang="ts">
  import { untrack } from 'svelte';
  import { foreign } from '#i18n/format';
  import type { RunInfo } from '#worker/protocol/index';
  import { isOwn } from '#worker/protocol/run-kind';
  import { getRunContext } from '../../run/context';
  import lessonEnding from '#texts/lesson-ending';
  import Figure from './HandoutFigure.svelte';
  import HandoutHeader from './HandoutHeader.svelte';
  import LinkWarning from '../../ui/LinkWarning.svelte';
  import HandoutLinks from './HandoutLinks.svelte';
  import t from '#texts/pictures';
  import { Moments } from '../../run/moments';
  import { loadFigure, type LoadedFigure } from './slide-moments';

  /** The steps of a run as figures with their captions, for printing. */
  const { run }: { run: RunInfo } = $props();
  const { session } = getRunContext();
  /** Figures that are drawn at once. A longer run continues on request. */
  const BATCH = 60;

  let figures = $state.raw<readonly LoadedFigure[]>([]);
  let showsAnswers = $state(true);
  let isLoading = $state(false);
  const remaining = $derived(run.steps.length - figures.length);
  const takeaway = $derived(isOwn(run) ? undefined : run.conclusion?.takeaway);

  async function loadMore(): Promise<void> {
    const moments = new Moments(session, run.runId);
    const { generation } = session;
    isLoading = true;
    await session.attempt(async () => {
      for (const step of run.steps.slice(figures.length, figures.length + BATCH)) {
        if (session.generation !== generation) return;
        const loaded = await loadFigure({ session, moments }, run, step);
        figures = [...figures, loaded];
      }
    });
    isLoading = false;
  }
  void untrack(loadMore);
</script>

<article aria-busy={isLoading}>
  <HandoutHeader
    title={run.title}
    lang={foreign(run.language)}
    hasQuestions={run.questions.length > 0}
    {isLoading}
    bind:showsAnswers
  />
  {#if !isOwn(run)}<LinkWarning />{/if}
  {#each figures as figure, index (index)}
    <Figure {figure} number={index + 1} language={run.language} {showsAnswers} />
  {/each}
  {#if !isLoading && remaining > 0}
    <button type="button" onclick={() => void loadMore()}>{t().moreSteps(remaining)}</button>
  {:else if remaining === 0 && showsAnswers && takeaway !== undefined}
    <p class="takeaway">{lessonEnding().takeaway(takeaway)}</p>
  {/if}
  <HandoutLinks runs={isOwn(run) ? [] : [run]} />
</article>

<style>
  .takeaway {
    font-weight: 600;
  }
  @media print {
    button {
      display: none;
    }
    .takeaway {
      font-size: var(--text-xs);
    }
  }
</style>
