<script lang="ts">
  import t from '#texts/shell-dialogs';
  import common from '#texts/common';
  import type { Command } from '#sim/core/command';
  import CompareDialog from '../inspect/compare/CompareDialog.svelte';
  import ConfigDialog from '../sandbox/configuration/ConfigDialog.svelte';
  import CommandDialog from '../sandbox/CommandDialog.svelte';
  import Dialog from '../ui/Dialog.svelte';
  import ExerciseDialog from '../learn/lesson/ExerciseDialog.svelte';
  import learn from '#texts/learn';
  import RunList from '../learn/RunList.svelte';
  import KeysDialog from './KeysDialog.svelte';
  import LegendDialog from './LegendDialog.svelte';
  import EmbedDialog from '../show/embed/EmbedDialog.svelte';
  import LinkDialog from '../show/share/LinkDialog.svelte';
  import UnsendableDialog from '../show/share/UnsendableDialog.svelte';
  import WhenSendable from '../show/share/WhenSendable.svelte';
  import { getRunContext } from '../run/context';
  import { getUiContext } from '../ui/context';
  import ChunkOutlet from '../ui/ChunkOutlet.svelte';
  import LoadFailure from '../ui/LoadFailure.svelte';
  import type { ActiveExercise } from '../run/active-exercise.svelte';
  import { exportChunk, type ExportChunk } from '../show/export/chunk';

  interface Props {
    readonly exercise: ActiveExercise;
    /** Starts the tour. Null when the run's frame, which the tour describes, is not shown. */
    readonly ontour: (() => void) | null;
  }
  const { exercise: activeExercise, ontour }: Props = $props();
  const { session, commands, runs, narrative } = getRunContext();
  const { dialogs } = getUiContext();
  const dialog = $derived(dialogs.current);
  const exercise = $derived(
    dialog?.kind === 'exercise'
      ? (session.catalogue?.exercises.find(({ id }) => id === dialog.exerciseId) ?? null)
      : null,
  );
  const deleting = $derived(
    dialog?.kind === 'confirm-delete'
      ? (session.catalogue?.runs.find(({ runId }) => runId === dialog.runId) ?? null)
      : null,
  );
</script>

{#if dialog?.kind === 'marks'}
  <LegendDialog />
{:else if dialog?.kind === 'keys'}
  <KeysDialog
    hasLegend={session.run !== null}
    onclose={dialogs.close}
    ontour={
      ontour === null
        ? null
        : () => {
            dialogs.close();
            ontour();
          }
    }
  />
{:else if dialog?.kind === 'export'}
  {const { format, talkId } = $derived(dialog)}
  <ChunkOutlet chunk={exportChunk}>
    {#snippet children({ ExportDialog, runToExport, talkToExport }: ExportChunk)}
      {#if talkId !== undefined}
        {#await talkToExport(session, talkId) then subject}
          {#if typeof subject === 'string'}
            <Dialog title={t().exportTitle} onclose={dialogs.close}><p>{subject}</p></Dialog>
          {:else}
            <WhenSendable subject={subject.cues} onclose={dialogs.close}>
              <ExportDialog {subject} first={format} onclose={dialogs.close} />
            </WhenSendable>
          {/if}
        {/await}
      {:else if session.run !== null}
        {const subject = $derived(runToExport(session, session.run, narrative.step))}
        <WhenSendable subject={subject.cues} onclose={dialogs.close}>
          <ExportDialog {subject} first={format} onclose={dialogs.close} />
        </WhenSendable>
      {/if}
    {/snippet}
    {#snippet failed()}
      <Dialog title={t().exportTitle} onclose={dialogs.close}>
        <LoadFailure />
      </Dialog>
    {/snippet}
  </ChunkOutlet>
{:else if dialog?.kind === 'link'}
  <LinkDialog url={dialog.url} urlWithNotes={dialog.urlWithNotes} canEmbed={dialog.canEmbed} />
{:else if dialog?.kind === 'report'}
  <Dialog title={dialog.title} onclose={dialogs.close}>
    {#each dialog.parts as { text, items } (text)}
      <p>{text}</p>
      {#if items.length > 0}
        <ul>
          {#each items as item, at (at)}<li>{item}</li>{/each}
        </ul>
      {/if}
    {/each}
  </Dialog>
{:else if dialog?.kind === 'runs'}
  <Dialog title={learn().myRuns} onclose={dialogs.close}><RunList isAlone /></Dialog>
{:else if dialog?.kind === 'compare' && session.run !== null}
  <CompareDialog run={session.run} onclose={dialogs.close} />
{:else if dialog?.kind === 'configuration' && session.run !== null}
  <ConfigDialog run={session.run} onclose={dialogs.close} />
{:else if dialog?.kind === 'embed' && session.run !== null}
  <WhenSendable subject={{ runId: session.run.runId }} onclose={dialogs.close}>
    <EmbedDialog run={session.run} onclose={dialogs.close} />
  </WhenSendable>
{:else if dialog?.kind === 'unsendable'}
  <UnsendableDialog reason={dialog.reason} mistake={dialog.mistake} onclose={dialogs.close} />
{:else if dialog?.kind === 'command' && session.run !== null && session.moment !== null}
  <CommandDialog
    modelId={session.run.modelId}
    context={{
      view: session.moment.frame.view,
      startMs: session.moment.frame.startMs,
      produced: session.moment.frame.produceRequests.total,
      partitions: session.run.partitions,
      isWholeCluster: session.moment.frame.cluster !== undefined,
    }}
    opened={dialog.type}
    start={dialog.values}
    note={commands.continues ? t().commandContinuesRun : t().commandStartsBranch}
    onpreview={(command: Command) => commands.preview(command, commands.frame)}
    onsend={commands.perform}
    onclose={dialogs.close}
  />
{:else if exercise !== null}
  <ExerciseDialog
    {exercise}
    onbegin={() => {
      const { id, scenarioId } = exercise;
      dialogs.close();
      runs.openScenario(scenarioId, null, () => {
        activeExercise.start(id);
      });
    }}
    onshow={runs.openRun}
    onclose={dialogs.close}
  />
{:else if deleting !== null}
  <Dialog title={t().deleteTitle} onclose={dialogs.close}>
    <p>
      {t().deleteWarning(deleting.title, deleting.commandCount)}
      {#if deleting.runId === session.run?.runId}
        {t().deleteOpenRun}
      {/if}
    </p>
    <p class="inline">
      <button
        type="button"
        onclick={() => {
          runs.exportRun(deleting.runId);
        }}
      >
        {t().saveAsFile}
      </button>
      <button
        type="button"
        class="primary"
        onclick={() => {
          const { runId } = deleting;
          dialogs.close();
          runs.deleteRun(runId);
        }}
      >
        {t().delete}
      </button>
      <button type="button" onclick={dialogs.close}>{common().cancel}</button>
    </p>
  </Dialog>
{/if}
