<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import { tick } from 'svelte';
  import type { Command } from '#core/command';
  import { roundedDuration } from '#i18n/words';
  import { withCommand } from '#lessons/edit';
  import { commandSentence } from '#models/index';
  import type { FieldValues } from '#models/common/command-definition';
  import { getRunContext } from '../../run/context';
  import CommandDialog from '../sandbox/CommandDialog.svelte';
  import { formValuesOf, mergeCommands } from './command-values';
  import CommandForm from './CommandForm.svelte';
  import type { Edit, LessonEditor } from './editor.svelte';
  import t from '#texts/editor';
  import PlayheadFooter from './PlayheadFooter.svelte';
  import RestOfRun from './RestOfRun.svelte';

  /** The lesson's commands. The one that contains the playhead can be changed, moved or removed. */
  const { editor }: { editor: LessonEditor } = $props();
  const { session, commands, player } = getRunContext();
  const { lesson, review } = $derived(editor);
  const current = $derived(session.moment?.frame.commandNumber ?? 0);

  /** The command that the dialog changes, or null for a new one, and the moment at which it runs. */
  let dialog = $state.raw<{
    readonly changed: { readonly commandNumber: number; readonly command: Command } | null;
    readonly frame: number;
    readonly context: ComponentProps<typeof CommandDialog>['context'];
    readonly values: FieldValues;
  } | null>(null);
  let list = $state<HTMLElement>();

  async function openDialog(changed: NonNullable<typeof dialog>['changed']): Promise<void> {
    player.stop();
    // The form offers what exists just before the command, such as the messages in flight.
    if (changed !== null) await editor.show(changed.commandNumber - 1);
    const frame = session.moment?.frame;
    if (changed !== null) await editor.show(changed.commandNumber);
    if (frame === undefined) return;
    const context = {
      view: frame.view,
      startMs: frame.startMs,
      produced: frame.produceRequests.total,
      partitions: session.run?.partitions ?? [],
      isWholeCluster: frame.cluster !== undefined,
      original: changed?.command,
    };
    const values = changed === null ? {} : formValuesOf(lesson.modelId, changed.command, context);
    dialog = { changed, frame: frame.index, context, values };
  }

  function submit(command: Command): void {
    const { changed = null, values = {} } = dialog ?? {};
    dialog = null;
    void apply(async () => {
      if (changed === null) return await editor.withCommandAtPlayhead(command);
      const merged = mergeCommands(changed.command, command, values);
      return {
        lesson: withCommand(editor.lesson, changed.commandNumber, merged),
        commandNumber: changed.commandNumber,
      };
    }, null);
  }

  /** The focus follows the command to its new row, and stays on the control named `control` if that still exists. */
  async function apply(make: () => Edit | Promise<Edit>, control: string | null): Promise<void> {
    await editor.edit(make);
    await tick();
    const same = list?.querySelector<HTMLElement>(`[name='${control ?? ''}']:enabled`);
    (same ?? list?.querySelector<HTMLElement>('[aria-current]'))?.focus();
  }
</script>

<p class="fine">{t().commandsHint}</p>
<ol class="bare" bind:this={list} data-testid="editor-commands">
  {#each lesson.steps as { command, beat }, index (index)}
    {const commandNumber = $derived(index + 1)}
    <li class="entry">
      <button
        type="button"
        class="item"
        aria-current={commandNumber === current ? 'step' : undefined}
        onclick={() => editor.show(commandNumber)}
      >
        <span class="time fine">{roundedDuration(review.commands[index]?.endMs ?? 0)}</span>
        <span>
          {commandSentence(command)}
          {#if beat !== undefined}<small>{t().endsStep(beat.name ?? beat.label)}</small>{/if}
        </span>
      </button>
      {#if commandNumber === current}
        <CommandForm
          {editor}
          {commandNumber}
          {command}
          onedit={apply}
          onchange={() => openDialog({ commandNumber, command })}
        />
      {/if}
    </li>
  {/each}
</ol>
<RestOfRun {editor} />
<PlayheadFooter action={t().addCommand} onaction={() => openDialog(null)} />

{#if dialog !== null}
  {const { changed, frame, context, values } = $derived(dialog)}
  <CommandDialog
    modelId={lesson.modelId}
    {context}
    opened={changed?.command.type ?? null}
    start={values}
    note={t().commandNote}
    submitLabel={changed === null ? t().add : t().apply}
    onpreview={(command: Command) => commands.preview(command, frame)}
    onsend={submit}
    onclose={() => (dialog = null)}
  />
{/if}

<style>
  small {
    display: block;
  }
</style>
