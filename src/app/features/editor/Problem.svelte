<script lang="ts">
  import { discardUnplaced, place, splitAt, withQuestion, without } from '#lessons/edit';
  import type { LessonProblem } from '#lessons/problems';
  import { commandNumberOfLabel } from '#lessons/check';
  import type { Scenario } from '#lessons/scenario';
  import { getRunContext } from '../../run/context';
  import type { Edit, LessonEditor } from './editor.svelte';
  import t from '#texts/editor';
  import { withNextAnswer } from './question-templates';

  /** Something that disagrees with the lesson's run, and the ways to fix it. */
  const { editor, problem }: { editor: LessonEditor; problem: LessonProblem } = $props();
  const { notify } = getRunContext();
  const { kind, index } = $derived(problem);
  const question = $derived(kind === 'question' ? editor.lesson.steps[index]?.question : undefined);
  const unplaced = $derived(kind === 'unplaced' ? editor.lesson.unplaced?.[index] : undefined);
  const hasAnswer = $derived(
    question !== undefined &&
      (!('sentAt' in question.about) ||
        commandNumberOfLabel(editor.lesson)(question.about.sentAt) !== undefined),
  );

  async function addRightChoice(lesson: Scenario): Promise<Edit> {
    if (question === undefined) return { lesson };
    const answers = await editor.answers(index + 1, question.about);
    return {
      lesson: withQuestion(editor.lesson, index + 1, withNextAnswer(question, answers)),
    };
  }

  async function placeAtPlayhead(lesson: Scenario): Promise<Edit> {
    const { cut } = await editor.cutAtPlayhead();
    const split = splitAt(editor.lesson, cut);
    const target = split.steps[cut.commandNumber - 1];
    if (target !== undefined && target.beat === undefined && target.question === undefined) {
      return { lesson: place(split, index, cut.commandNumber), commandNumber: cut.commandNumber };
    }
    notify(t().momentIsTaken);
    return { lesson };
  }

  function withoutReference(lesson: Scenario): Scenario {
    const { conclusion } = lesson;
    if (kind === 'opensAt' || conclusion?.challenge === undefined) {
      return { ...lesson, opensAt: lesson.start.label };
    }
    const challenge = without(conclusion.challenge, 'from');
    return { ...lesson, conclusion: { ...conclusion, challenge } };
  }
</script>

{#snippet fix(name: string, make: (lesson: Scenario) => Edit | Promise<Edit>)}
  <button type="button" onclick={() => editor.edit(make)}>{name}</button>
{/snippet}

<div class="callout error stack" data-testid="lesson-problem">
  {problem.sentence}
  {#if unplaced?.beat !== undefined}<q>{unplaced.beat.text}</q>{/if}
  <div class="inline">
    {#if kind === 'question'}
      {#if hasAnswer}{@render fix(t().addRightChoice, addRightChoice)}{/if}
    {:else if kind === 'check'}
      {@render fix(t().removeCheck, (lesson) => ({
        lesson: { ...lesson, checks: lesson.checks.toSpliced(index, 1) },
      }))}
    {:else if kind === 'unplaced'}
      {@render fix(t().placeAtPlayhead, placeAtPlayhead)}
      {@render fix(t().discard, (lesson) => ({ lesson: discardUnplaced(lesson, index) }))}
    {:else if kind !== 'goal'}
      {@render fix(kind === 'opensAt' ? t().useFirstStep : t().useLastStep, (lesson) => ({
        lesson: withoutReference(lesson),
      }))}
    {/if}
  </div>
</div>
