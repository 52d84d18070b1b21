<script lang="ts">
  import { unmark, withStep, without } from '#lessons/edit';
  import { LESSON_TEXT_MAX, STEP_NAME_MAX } from '#lessons/lesson-limits';
  import type { LessonProblem } from '#lessons/problems';
  import type { LessonStep, Question, Scenario } from '#lessons/scenario';
  import type { LessonEditor } from './editor.svelte';
  import t from '#texts/editor';
  import Problem from './Problem.svelte';
  import QuestionForm from './QuestionForm.svelte';
  import { revealItem } from './reveal';
  import SubjectForm from './SubjectForm.svelte';
  import TemplatePicker from './TemplatePicker.svelte';

  interface Props {
    readonly editor: LessonEditor;
    readonly commandNumber: number;
    readonly step: LessonStep | undefined;
    readonly question: Question | undefined;
    readonly problems: readonly LessonProblem[];
  }
  const { editor, commandNumber, step, question, problems }: Props = $props();
  let isPickingTemplate = $state(false);

  function type(field: 'name' | 'text', value: string): void {
    if (step === undefined) return;
    const typed =
      field === 'name' && value === '' ? without(step, field) : { ...step, [field]: value };
    editor.type(`${step.label} ${field}`, withStep(editor.lesson, commandNumber, typed));
  }

  function withoutStep(lesson: Scenario): Scenario {
    const unmarked = unmark(lesson, commandNumber);
    return commandNumber === lesson.steps.length ? editor.ended(unmarked) : unmarked;
  }
</script>

<div class="form stack" {@attach revealItem}>
  {#each problems as problem, index (index)}<Problem {editor} {problem} />{/each}
  {#if step !== undefined}
    <label class="field">
      {t().captionLabel}
      <textarea
        rows="3"
        maxlength={LESSON_TEXT_MAX}
        aria-describedby="caption-hint"
        bind:value={() => step.text, type.bind(null, 'text')}
      ></textarea>
    </label>
    <p class="fine" id="caption-hint">{t().captionHint}</p>
    <label class="field">
      {t().nameLabel}
      <input
        type="text"
        maxlength={STEP_NAME_MAX}
        bind:value={() => step.name ?? '', type.bind(null, 'name')}
      />
    </label>
    <SubjectForm {editor} {commandNumber} subject={step.subject} />
  {/if}
  {#if question !== undefined}
    <QuestionForm {editor} {commandNumber} {question} />
  {:else if isPickingTemplate}
    <TemplatePicker {editor} {commandNumber} onclose={() => (isPickingTemplate = false)} />
  {/if}
  {#if commandNumber > 0}
    <div class="inline">
      {#if question === undefined && !isPickingTemplate}
        <button type="button" onclick={() => (isPickingTemplate = true)}>
          {t().addPrediction}
        </button>
      {/if}
      <button
        type="button"
        onclick={() => editor.edit((lesson) => ({ lesson: withoutStep(lesson) }))}
      >
        {t().removeStep}
      </button>
    </div>
  {/if}
</div>
