<script lang="ts">
  import { INTERNALS, type Internal } from '../../../core/internals';
  import { TITLE_LENGTH_MAX } from '../../../core/limits';
  import { without } from '../../../lessons/edit';
  import { LESSON_TEXT_MAX } from '../../../lessons/lesson-limits';
  import type { Scenario } from '../../../lessons/scenario';
  import { modelOf } from '../../../models';
  import type { LessonEditor } from './editor.svelte';
  import { editor as t } from './messages/editor';

  /** What belongs to the whole lesson. */
  const { editor, ondownload }: { editor: LessonEditor; ondownload: () => void } = $props();
  const { lesson } = $derived(editor);
  const { internals = [], conclusion } = $derived(lesson);

  /** A model without a controller has none of the other internals. */
  const SHARED_INTERNALS: readonly Internal[] = ['fetchTimers', 'savedState', 'producerState'];
  const offered = $derived(
    modelOf(lesson.modelId).capabilities.controller ? INTERNALS : SHARED_INTERNALS,
  );

  function type(field: 'title' | 'summary', value: string): void {
    editor.type(field, { ...lesson, [field]: value });
  }

  function typeTakeaway(takeaway: string): void {
    if (conclusion === undefined) return;
    editor.type('takeaway', { ...lesson, conclusion: { ...conclusion, takeaway } });
  }

  function show(internal: Internal, isShown: boolean): void {
    const shown = INTERNALS.filter((one) => (one === internal ? isShown : internals.includes(one)));
    editor.type(`${internal} ${String(isShown)}`, { ...lesson, internals: shown });
  }

  function withoutConclusion(current: Scenario) {
    return { lesson: without(current, 'conclusion') };
  }
</script>

<label class="input">
  {t().titleLabel}
  <input
    type="text"
    maxlength={TITLE_LENGTH_MAX}
    bind:value={() => lesson.title, type.bind(null, 'title')}
  />
</label>
<label class="input">
  {t().summaryLabel}
  <textarea
    rows="2"
    maxlength={LESSON_TEXT_MAX}
    bind:value={() => lesson.summary, type.bind(null, 'summary')}></textarea>
</label>
{#if conclusion !== undefined}
  <label class="input">
    {t().takeawayLabel}
    <textarea
      rows="2"
      maxlength={LESSON_TEXT_MAX}
      bind:value={() => conclusion.takeaway, typeTakeaway}></textarea>
  </label>
  <div class="actions">
    <button type="button" onclick={() => editor.edit(withoutConclusion)}>
      {t().removeConclusion}
    </button>
  </div>
{/if}
<fieldset>
  <legend>{t().internalsLabel}</legend>
  {#each offered as internal (internal)}
    <label>
      <input
        type="checkbox"
        bind:checked={() => internals.includes(internal), show.bind(null, internal)}
      />
      {t()[internal]}
    </label>
  {/each}
</fieldset>
<footer><button type="button" onclick={ondownload}>{t().download}</button></footer>

<style>
  fieldset {
    margin: 0;
    padding: 0;
    border: 0;
    font-size: 13px;
  }
  legend {
    padding: 0;
    font-weight: 600;
  }
  fieldset label {
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: calc(var(--row-height) - 4px);
  }
  fieldset input {
    min-height: 0;
    accent-color: var(--accent);
  }
</style>
