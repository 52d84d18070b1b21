<script lang="ts">
  import { tick } from 'svelte';
  import { roundedDuration } from '#i18n/words';
  import { commandNumberOfLabel } from '#lessons/check';
  import { stepAt, freeLabel, splitAt, withStep } from '#lessons/edit';
  import type { LessonProblem } from '#lessons/problems';
  import type { LessonEditor } from './editor.svelte';
  import t from '#texts/editor';
  import PlayheadFooter from './PlayheadFooter.svelte';
  import Problem from './Problem.svelte';
  import RestOfRun from './RestOfRun.svelte';
  import StepForm from './StepForm.svelte';

  /** The lesson's steps. The one at the playhead is open for editing. */
  const { editor }: { editor: LessonEditor } = $props();
  const { lesson, review } = $derived(editor);
  const rows = $derived([
    { commandNumber: 0, step: lesson.start, question: undefined },
    ...lesson.steps.flatMap(({ beat, question }, index) =>
      beat === undefined && question === undefined
        ? []
        : { commandNumber: index + 1, step: beat, question },
    ),
  ]);
  const commandNumberOf = $derived(commandNumberOfLabel(lesson));
  let list = $state<HTMLElement>();

  /** The problems that belong to a step, or (undefined) to none. Saving corrects the declared invariants. */
  function problemsAt(commandNumber: number | undefined): readonly LessonProblem[] {
    return review.problems.filter(({ kind, index }) => {
      if (kind === 'question') return commandNumber === index + 1;
      if (kind === 'check')
        return commandNumber === commandNumberOf(lesson.checks[index]?.after ?? '');
      return kind !== 'invariant' && commandNumber === undefined;
    });
  }

  async function mark(): Promise<void> {
    await editor.edit(async () => {
      const { cut, sentence, name } = await editor.cutAtPlayhead();
      const { commandNumber } = cut;
      const split = splitAt(editor.lesson, cut);
      if (stepAt(split, commandNumber) !== undefined) return { lesson: split, commandNumber };
      const step = { label: freeLabel(split), name, text: sentence };
      return { lesson: withStep(split, commandNumber, step), commandNumber };
    });
    await tick();
    const caption = list?.querySelector('textarea');
    caption?.focus();
    caption?.select();
  }
</script>

{#each problemsAt(undefined) as problem, index (index)}<Problem {editor} {problem} />{/each}
<ol class="bare" bind:this={list} data-testid="editor-steps">
  {#each rows as { commandNumber, step, question } (step?.label ?? commandNumber)}
    {const problems = $derived(problemsAt(commandNumber))}
    {const isCurrent = $derived(commandNumber === editor.currentCommand)}
    <li class="entry">
      <button
        type="button"
        class="item"
        aria-current={isCurrent ? 'step' : undefined}
        onclick={() => editor.show(commandNumber)}
      >
        <span class="time fine">{roundedDuration(review.commands[commandNumber]?.endMs ?? 0)}</span>
        <span class="name">{step?.name ?? step?.label ?? t().unnamedStep}</span>
        {#if problems.length > 0}
          <span class="badge error">{t().problemTag}</span>
        {:else if question !== undefined}
          <span class="badge">{t().predictionTag}</span>
        {/if}
      </button>
      {#if isCurrent}<StepForm {editor} {commandNumber} {step} {question} {problems} />{/if}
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
