<script lang="ts">
  import { paragraph } from '#i18n/words';
  import { getRunContext } from '../../run/context';
  import ChallengeVerdict from './ChallengeVerdict.svelte';
  import GoalChecklist from './GoalChecklist.svelte';
  import type { LessonEnding } from './lesson-ending.svelte';
  import t from '#texts/lesson-ending';

  /** A lesson's takeaway or challenge, shown in the caption. */
  interface Props {
    readonly ending: LessonEnding;
    readonly isSolutionStored: boolean;
  }
  const { ending, isSolutionStored }: Props = $props();
  const { session, commands } = getRunContext();
  const { conclusion, part, isSolved } = $derived(ending);
  const parts = $derived(conclusion?.parts ?? []);
  const done = $derived(parts.filter(({ doneAt }) => session.index >= (doneAt ?? Infinity)).length);

  const related = $derived.by(() => {
    const scenarios = session.catalogue?.chapters.flatMap((chapter) => chapter.scenarios) ?? [];
    return conclusion?.related.flatMap((id) => scenarios.find((one) => one.id === id) ?? []) ?? [];
  });

  $effect(() => {
    commands.isInChallenge = part === 'challenge';
    return () => {
      commands.isInChallenge = false;
    };
  });
</script>

{#if conclusion !== null}
  <div data-testid="conclusion">
    <div role="status">
      <h2>
        {#if part === 'takeaway'}
          <span class="lead">{t().takeawayLead}</span> {conclusion.takeaway}
        {:else if isSolved && isSolutionStored}
          <span class="solved">{t().solvedLead}</span> {conclusion.success}
        {:else}
          <span class="lead">{t().challengeLead}</span> {conclusion.task}
        {/if}
      </h2>
    </div>
    {#if part === 'challenge' && (parts.length > 1 || conclusion.hasSolution)}
      <GoalChecklist {parts} {done} />
    {/if}
    {#if part === 'challenge' && !isSolved}
      <ChallengeVerdict
        nudge={parts[done]?.nudge ?? ''}
        hint={conclusion.hasSolution && session.run?.capabilities.network === true
          ? paragraph([conclusion.hint, t().clockAfterEach])
          : conclusion.hint}
        hasMoves={ending.hasMoves}
        onhint={ending.reportHint}
      />
    {:else if ending.exercises.length > 0}
      <p class="related inline muted">
        {t().exercisesLead}
        {#each ending.exercises as { id, number, title } (id)}
          <button
            type="button"
            class="text-button"
            onclick={() => {
              ending.openExercise(id);
            }}
          >
            {number}. {title}
          </button>
        {/each}
      </p>
    {:else if related.length > 0}
      <p class="related inline muted">
        {t().relatedLead}
        {#each related as { id, modelId, title } (id)}
          <a href="#/{modelId}/{id}/0">{title}</a>
        {/each}
      </p>
    {/if}
  </div>
{/if}

<style>
  h2 {
    font-size: var(--text-xl);
    line-height: 1.3;
  }
  .lead {
    color: var(--accent);
  }
  .solved {
    color: var(--ok);
  }
  .related {
    gap: 0 var(--space-4);
    margin: var(--space-1) 0 0;
    line-height: 24px;
  }
  @media (width < 1024px) {
    h2 {
      font-size: var(--text-l);
    }
  }
</style>
