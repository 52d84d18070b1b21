<script lang="ts">
  import type { Command } from '#core/command';
  import { CLUSTER_COMMAND_MS_MAX } from '#core/limits';
  import { isWait } from '#core/command';
  import { moveCommand, moveToTime, removeCommand } from '#lessons/edit';
  import { offeredCommand, offeredTypes } from '#models/index';
  import type { Edit, LessonEditor } from './editor.svelte';
  import t from '#texts/editor';
  import { revealItem } from './reveal';

  interface Props {
    readonly editor: LessonEditor;
    readonly commandNumber: number;
    readonly command: Command;
    readonly onedit: (make: () => Edit, control: string | null) => void;
    readonly onchange: () => void;
  }
  const { editor, commandNumber, command, onedit, onchange }: Props = $props();
  const { modelId, steps } = $derived(editor.lesson);
  const endsMs = $derived(editor.review.commands.map(({ endMs }) => endMs));
  const hasForm = $derived(
    offeredTypes(modelId).includes(command.type) && 'form' in offeredCommand(modelId, command.type),
  );
  let seconds = $derived((endsMs[commandNumber] ?? 0) / 1_000);

  function move(by: -1 | 1, control: string): void {
    const to = commandNumber + by;
    onedit(
      () => ({ lesson: moveCommand(editor.lesson, commandNumber, to), commandNumber: to }),
      control,
    );
  }

  function submitTime(event: SubmitEvent): void {
    event.preventDefault();
    const atMs = Math.round(seconds * 1_000);
    if (atMs === endsMs[commandNumber]) return;
    onedit(() => moveToTime(editor.lesson, commandNumber, { atMs, endsMs }), 'time');
  }

  function remove(): void {
    onedit(() => ({ lesson: removeCommand(editor.lesson, commandNumber), commandNumber }), null);
  }
</script>

<div class="form stack" {@attach revealItem}>
  <div class="inline">
    {#if hasForm}<button type="button" onclick={onchange}>{t().change}</button>{/if}
    <button
      type="button"
      name="up"
      disabled={commandNumber === 1}
      onclick={move.bind(null, -1, 'up')}
    >
      {t().moveUp}
    </button>
    <button
      type="button"
      name="down"
      disabled={commandNumber === steps.length}
      onclick={move.bind(null, 1, 'down')}
    >
      {t().moveDown}
    </button>
    <button type="button" onclick={remove}>{t().remove}</button>
  </div>
  {#if !isWait(command)}
    <form class="inline" onsubmit={submitTime}>
      <label class="field">
        {t().timeLabel}
        <input
          type="number"
          name="time"
          required
          min="0"
          max={((endsMs.at(-1) ?? 0) + CLUSTER_COMMAND_MS_MAX) / 1_000}
          step="any"
          bind:value={seconds}
        />
      </label>
      <button type="submit">{t().moveToTime}</button>
    </form>
  {/if}
</div>
