<script lang="ts">
  import { onMount, tick, untrack } from 'svelte';
  import type { AwaitedRecord } from '#lessons/awaited-record';
  import { withQuestion } from '#lessons/edit';
  import { getRunContext } from '../../run/context';
  import common from '#texts/common';
  import type { LessonEditor } from './editor.svelte';
  import t from '#texts/editor';
  import { templatesOf } from './question-templates';

  /** Adds a prediction: the author chooses what to ask about, and the model supplies the choices. */
  const {
    editor,
    commandNumber,
    onclose,
  }: { editor: LessonEditor; commandNumber: number; onclose: () => void } = $props();
  const { session } = getRunContext();
  let awaited = $state.raw<AwaitedRecord | null>(null);
  const templates = $derived(templatesOf(editor.lesson, awaited, session.run?.partitions));
  let chosen = $state(untrack(() => templates[0]?.name));

  onMount(() => {
    void editor.awaited(commandNumber).then((record) => (awaited = record));
  });

  async function add(): Promise<void> {
    const template = templates.find(({ name }) => name === chosen);
    if (template === undefined) return;
    const { ask, about } = template;
    onclose();
    await editor.edit(async () => {
      const choices = (await editor.answers(commandNumber, about)).map((answer) => ({ answer }));
      return { lesson: withQuestion(editor.lesson, commandNumber, { ask, about, choices }) };
    });
    await tick();
    document.getElementById('question-input')?.focus();
  }

  function focus(select: HTMLElement): void {
    select.focus();
  }
</script>

<div class="inline">
  <label class="field">
    {t().templateLabel}
    <select bind:value={chosen} {@attach focus}>
      {#each templates as { name } (name)}<option value={name}>{name}</option>{/each}
    </select>
  </label>
  <button type="button" onclick={add}>{t().add}</button>
  <button type="button" onclick={onclose}>{common().cancel}</button>
</div>
