<script lang="ts">
  import { tick } from 'svelte';
  import { roundedDuration } from '#i18n/words';
  import { stepOfLabel } from '#lessons/check';
  import { beatAt, freeLabel, splitAt, withBeat } from '#lessons/edit';
  import type { LessonProblem } from '#lessons/problems';
  import type { LessonEditor } from './editor.svelte';
  import { editor as t } from './messages/editor';
  import PlayheadFooter from './PlayheadFooter.svelte';
  import Problem from './Problem.svelte';
  import RestOfRun from './RestOfRun.svelte';
  import StepForm from './StepForm.svelte';

  /** The lesson's steps. The one at the playhead is open for editing. */
  const { editor }: { editor: LessonEditor } = $props();
  const { lesson, review } = $derived(editor);
  const rows = $derived([
    { step: 0, beat: lesson.start, question: undefined },
    ...lesson.steps.flatMap(({ beat, question }, index) =>
      beat === undefined && question === undefined ? [] : { step: index + 1, beat, question },
    ),
  ]);
  const stepOf = $derived(stepOfLabel(lesson));
  let list = $state<HTMLElement>();

  /** The problems that belong to a step, or (undefined) to none. Saving corrects the declared invariants. */
  function problemsAt(step: number | undefined): readonly LessonProblem[] {
    return review.problems.filter(({ kind, index }) => {
      if (kind === 'question') return step === index + 1;
      if (kind === 'check') return step === stepOf(lesson.checks[index]?.after ?? '');
      return kind !== 'invariant' && step === undefined;
    });
  }

  async function mark(): Promise<void> {
    await editor.edit(async () => {
      const { cut, sentence, name } = await editor.cutAtPlayhead();
      const { step } = cut;
      const split = splitAt(editor.lesson, cut);
      if (beatAt(split, step) !== undefined) return { lesson: split, step };
      const beat = { label: freeLabel(split), name, text: sentence };
      return { lesson: withBeat(split, step, beat), step };
    });
    await tick();
    const caption = list?.querySelector('textarea');
    caption?.focus();
    caption?.select();
  }
</script>

{#each problemsAt(undefined) as problem, index (index)}<Problem {editor} {problem} />{/each}
<ol class="bare" bind:this={list} data-testid="editor-steps">
  {#each rows as { step, beat, question } (beat?.label ?? step)}
    {@const problems = problemsAt(step)}
    {@const isCurrent = step === editor.currentStep}
    <li class="entry">
      <button
        type="button"
        class="item"
        aria-current={isCurrent ? 'step' : undefined}
        onclick={() => editor.show(step)}
      >
        <span class="time fine">{roundedDuration(review.steps[step]?.endMs ?? 0)}</span>
        <span class="name">{beat?.name ?? beat?.label ?? t().unnamedStep}</span>
        {#if problems.length > 0}
          <span class="badge error">{t().problemTag}</span>
        {:else if question !== undefined}
          <span class="badge">{t().predictionTag}</span>
        {/if}
      </button>
      {#if isCurrent}<StepForm {editor} {step} {beat} {question} {problems} />{/if}
    </li>
  {/each}
</ol>
{#if rows.length === 1}
  <p class="fine">{lesson.steps.length === 0 ? t().noCommandsHint : t().firstStepHint}</p>
{/if}
<RestOfRun {editor} />
<PlayheadFooter action={t().markStep} onaction={mark} />

<style>
  .name {
    flex: 1;
  }
</style>
