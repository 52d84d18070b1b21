<script lang="ts">
  import { tick } from 'svelte';
  import t from '#texts/share';
  import { getRunContext } from '../../run/context';
  import Dialog from '../../ui/Dialog.svelte';
  import { editing } from '../../write/editor/editing.svelte';
  import type { Unsendable } from './outgoing';

  /** Takes the place of a link or an export, and leads to the line that is in the way. */
  const { reason, mistake, onclose }: Unsendable & { onclose: () => void } = $props();
  const { session, runs } = getRunContext();

  async function showLine(): Promise<void> {
    const { lessonId, line } = mistake;
    const editor = editing.lessonOf(session.run) === lessonId ? editing.editor : null;
    onclose();
    // The dialog first returns the focus to the button that opened it.
    await tick();
    editing.open(lessonId);
    // An editor that opens begins at its first error.
    if (editor === null) runs.openScenario(lessonId);
    else editor.showLine(line);
  }
</script>

<Dialog title={t().unsendableTitle} {onclose}>
  <p>{reason}</p>
  <p class="inline">
    <button type="button" class="primary" onclick={showLine}>{t().showLine(mistake.line)}</button>
  </p>
</Dialog>
