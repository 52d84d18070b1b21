<script lang="ts">
  import { INTERNALS, type Internal } from '#core/internals';
  import { TITLE_LENGTH_MAX } from '#core/limits';
  import type { WithheldHighlight } from '#core/subject';
  import { without } from '#lessons/edit';
  import { LESSON_TEXT_MAX } from '#lessons/lesson-limits';
  import { WITHHOLDABLE } from '#lessons/scenario';
  import { modelOf } from '#models/index';
  import Checkboxes from './Checkboxes.svelte';
  import type { LessonEditor } from './editor.svelte';
  import t from '#texts/editor';
  import subjectForm from '#texts/subject-form';

  /** What belongs to the whole lesson. */
  const {
    editor,
    ondownload,
  }: {
    editor: LessonEditor;
    ondownload: (request: 'exportLesson' | 'exportMarkdown') => Promise<void>;
  } = $props();
  const { lesson } = $derived(editor);
  const { internals = [] } = $derived(lesson);

  /** A model without a controller has none of the other internals. */
  const SHARED_INTERNALS: readonly Internal[] = ['fetchTimers', 'savedState', 'producerState'];
  const offered = $derived(
    modelOf(lesson.modelId).capabilities.controller
      ? INTERNALS
      : INTERNALS.filter((one) => SHARED_INTERNALS.includes(one) || internals.includes(one)),
  );

  function type(field: 'title' | 'summary', value: string): void {
    editor.type(field, { ...lesson, [field]: value });
  }

  function show(shown: readonly Internal[]): void {
    editor.type(`internals ${shown.join()}`, { ...lesson, internals: shown });
  }

  function withhold(withholds: readonly WithheldHighlight[]): void {
    const changed =
      withholds.length === 0 ? without(lesson, 'withholds') : { ...lesson, withholds };
    editor.type(`withholds ${withholds.join()}`, changed);
  }
</script>

<label class="field">
  {t().titleLabel}
  <input
    type="text"
    maxlength={TITLE_LENGTH_MAX}
    bind:value={() => lesson.title, type.bind(null, 'title')}
  />
</label>
<label class="field">
  {t().summaryLabel}
  <textarea
    rows="2"
    maxlength={LESSON_TEXT_MAX}
    bind:value={() => lesson.summary, type.bind(null, 'summary')}
  ></textarea>
</label>
<Checkboxes
  legend={t().internalsLabel}
  {offered}
  chosen={internals}
  nameOf={(internal: Internal) => t()[internal]}
  onchange={show}
/>
<Checkboxes
  legend={subjectForm().withholdsLabel}
  offered={WITHHOLDABLE}
  chosen={lesson.withholds ?? []}
  nameOf={(highlight: WithheldHighlight) => subjectForm()[highlight]}
  onchange={withhold}
/>
<footer class="inline">
  <button type="button" onclick={() => ondownload('exportMarkdown')}>{t().downloadMarkdown}</button>
  <button type="button" onclick={() => ondownload('exportLesson')}>{t().downloadJson}</button>
</footer>
