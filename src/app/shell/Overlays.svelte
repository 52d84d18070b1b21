<script lang="ts">
  import { dialogs as t } from '../ui/messages/dialogs';
  import type { Command } from '../../core/command';
  import type { Page } from './page.svelte';
  import { offerOf } from '../features/sandbox/field';
  import { deleteRun } from '../run/run-files';
  import CommandDialog from '../features/sandbox/CommandDialog.svelte';
  import Dialog from '../ui/Dialog.svelte';
  import ExerciseDialog from '../features/lesson/ExerciseDialog.svelte';
  import KeysDialog from './KeysDialog.svelte';
  import MarkList from '../features/stage/MarkList.svelte';
  import EmbedDialog from '../features/embed/EmbedDialog.svelte';

  const { page }: { page: Page } = $props();
  const { session, controls } = $derived(page);
  const overlay = $derived(controls.overlay);
  const exercise = $derived(
    overlay.kind === 'exercise'
      ? (session.catalogue?.exercises.find(({ id }) => id === overlay.exerciseId) ?? null)
      : null,
  );
  const deleting = $derived(
    overlay.kind === 'confirm-delete'
      ? (session.catalogue?.runs.find(({ runId }) => runId === overlay.runId) ?? null)
      : null,
  );
</script>

{#if overlay.kind === 'marks' && session.run !== null}
  <Dialog title={t().readingTheMarks} onclose={controls.close}>
    <MarkList modelId={session.run.modelId} />
  </Dialog>
{:else if overlay.kind === 'keys'}
  <KeysDialog
    modelId={session.run?.modelId ?? null}
    onclose={controls.close}
    ontour={page.place !== null || controls.presenting
      ? null
      : () => {
          controls.close();
          controls.tour = 0;
        }}
  />
{:else if overlay.kind === 'export' && session.run !== null}
  {#await import('../features/video/export/ExportDialog.svelte') then { default: ExportDialog }}
    <ExportDialog {page} run={session.run} onclose={controls.close} />
  {:catch}
    <Dialog title={t().exportAVideo} onclose={controls.close}>
      <p role="alert">
        {t().thisPartOfThe}
      </p>
    </Dialog>
  {/await}
{:else if overlay.kind === 'embed' && session.run !== null}
  <EmbedDialog {page} run={session.run} onclose={controls.close} />
{:else if overlay.kind === 'command' && session.run !== null}
  <CommandDialog
    types={session.run.commandTypes}
    offer={{
      ...offerOf(session.run.config.brokers, session.moment?.frame.view ?? null),
      written: session.moment?.frame.ledger.total ?? 0,
    }}
    opened={overlay.type}
    start={overlay.values ?? {}}
    note={page.commands.continues ? t().itContinuesThisRun : t().itStartsABranch}
    onpreview={(command: Command) => page.commands.preview(command, page.commands.frame)}
    onsend={page.commands.perform}
    onclose={controls.close}
  />
{:else if exercise !== null}
  <ExerciseDialog
    {exercise}
    onbegin={() => {
      const { id, scenarioId } = exercise;
      controls.close();
      controls.workOn(id);
      page.openScenario(scenarioId, null);
    }}
    onshow={page.openRun}
    onclose={controls.close}
  />
{:else if deleting !== null}
  <Dialog title={t().deleteThisRun} onclose={controls.close}>
    <p>
      {t().stepsItCannotBe(deleting.title, deleting.steps)}
      {#if deleting.runId === session.run?.runId}
        {t().itIsOpenThe}
      {/if}
    </p>
    <p class="buttons">
      <button
        type="button"
        onclick={() => {
          page.exportRun(deleting.runId);
        }}>{t().saveAsAFile}</button
      >
      <button
        type="button"
        class="primary"
        onclick={() => {
          const { runId } = deleting;
          page.player.stop();
          controls.close();
          void deleteRun(session, runId);
        }}>{t().delete}</button
      >
      <button type="button" onclick={controls.close}>{t().cancel}</button>
    </p>
  </Dialog>
{/if}

<style>
  .buttons {
    display: flex;
    gap: 8px;
  }
</style>
