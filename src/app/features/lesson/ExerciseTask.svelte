<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { ExerciseSummary } from '#worker/protocol/index';
  import { getUiContext } from '../../ui/context';
  import t from '#texts/lesson';

  /** The exercise that the user is working on, shown in the caption. */
  interface Props {
    readonly exercise: ExerciseSummary;
    /** What the current frame shows. */
    readonly context: Snippet;
    readonly onstop: () => void;
  }
  const { exercise, context, onstop }: Props = $props();
  const { dialogs } = getUiContext();
  const solved = $derived(exercise.solvedBy !== null);
</script>

<div data-testid="task">
  <div class="inline">
    <h2>{t().exerciseTitle(exercise.number, exercise.title)}</h2>
    {#if solved}<b class="solved">{t().solvedBadge}</b>{/if}
    <button
      type="button"
      onclick={() => {
        dialogs.open({ kind: 'exercise', exerciseId: exercise.id });
      }}
    >
      {t().hintAndAnswer}
    </button>
    <button type="button" onclick={onstop}>
      {solved ? t().finishExercise : t().leaveExercise}
    </button>
  </div>
  <p>{exercise.task}</p>
</div>
{@render context()}

<style>
  p {
    margin: 2px 0 0;
    font-size: var(--text-m);
    line-height: 1.3;
  }
  .solved {
    color: var(--ok);
  }
</style>
