<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import { withQuestion } from '#lessons/edit';
  import { CHOICES_MAX, LESSON_TEXT_MAX } from '#lessons/lesson-limits';
  import type { ProbeValue, Question } from '#lessons/scenario';
  import ChoicePicker from './ChoicePicker.svelte';
  import type { LessonEditor } from './editor.svelte';
  import t from '#texts/editor';

  const {
    editor,
    commandNumber,
    question,
  }: { editor: LessonEditor; commandNumber: number; question: Question } = $props();
  const graded = $derived(editor.review.commands[commandNumber]);
  const CHOICES_MIN = 2;
  let isAdding = $state(false);
  let addButton = $state<HTMLElement>();

  function type(field: string, changes: Partial<Question>): void {
    editor.type(
      `${commandNumber} ${field}`,
      withQuestion(editor.lesson, commandNumber, { ...question, ...changes }),
    );
  }

  function typeFeedback(index: number, typed: string): void {
    const feedback = typed.slice(0, LESSON_TEXT_MAX);
    const choices = question.choices.map((choice, at) => {
      if (at !== index) return choice;
      return { answer: choice.answer, ...(feedback !== '' && { feedback }) };
    });
    type(`choice ${index}`, { choices });
  }

  function replace(next: Question | null): void {
    void editor.edit((lesson) => ({ lesson: withQuestion(lesson, commandNumber, next) }));
  }

  function add(answer?: ProbeValue): void {
    isAdding = false;
    addButton?.focus();
    if (answer !== undefined) replace({ ...question, choices: [...question.choices, { answer }] });
  }
</script>

<div class="card stack" data-testid="editor-question">
  <label class="field">
    {t().questionLabel}
    <textarea
      id="question-input"
      rows="2"
      maxlength={LESSON_TEXT_MAX}
      bind:value={
        () => question.ask,
        (ask: string) => {
          type('ask', { ask });
        }
      }
    ></textarea>
  </label>
  <ul class="stack">
    {#each question.choices as choice, index (index)}
      {const label = $derived(graded?.choices[index] ?? '')}
      <li class="inline">
        <b>{label}</b>
        {#if index === graded?.right}
          <span class="right"><span aria-hidden="true">✓</span> {t().rightChoice}</span>
        {:else}
          <input
            type="text"
            aria-label={t().feedbackLabel(label)}
            placeholder={t().feedbackPlaceholder}
            maxlength={LESSON_TEXT_MAX}
            bind:value={() => choice.feedback ?? '', typeFeedback.bind(null, index)}
          />
          {#if question.choices.length > CHOICES_MIN}
            <button
              type="button"
              aria-label={t().removeChoice(label)}
              onclick={() => {
                replace({ ...question, choices: question.choices.toSpliced(index, 1) });
              }}
            >
              <X />
            </button>
          {/if}
        {/if}
      </li>
    {/each}
  </ul>
  {#if isAdding}<ChoicePicker {editor} {commandNumber} {question} onclose={add} />{/if}
  <div class="inline">
    {#if question.choices.length < CHOICES_MAX}
      <button
        type="button"
        aria-expanded={isAdding}
        bind:this={addButton}
        onclick={() => (isAdding = !isAdding)}
      >
        {t().addChoice}
      </button>
    {/if}
    <button type="button" onclick={replace.bind(null, null)}>{t().removePrediction}</button>
  </div>
</div>

<style>
  b {
    min-width: 4.5em;
    overflow-wrap: anywhere;
  }
  input {
    flex: 1 1 130px;
    width: 0;
  }
  .right {
    color: var(--ok);
    font-weight: 600;
  }
</style>
