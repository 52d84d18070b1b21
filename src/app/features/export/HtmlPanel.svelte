<script lang="ts">
  import t from '#texts/export';
  import { chosen } from '#i18n/texts';
  import { isUserLessonId } from '#lessons/user-lesson';
  import { htmlFileOf } from '../single-file/html-file';
  import type { PanelProps } from './exportable';
  import Warnings from './Warnings.svelte';

  const { subject, document, exporter }: PanelProps = $props();
  /** The notes of a built-in document are a part of the application. */
  const hasOwnNotes = $derived(
    isUserLessonId(document.run?.scenarioId ?? '') &&
      document.run?.steps.some(({ notes }) => notes) === true,
  );
  let withNotes = $state(false);

  function start(): Promise<void> {
    return exporter.start(async ({ signal }) => {
      const file = await htmlFileOf(await subject.saved(), chosen().language, signal, {
        withNotes,
      });
      return { files: [{ kind: 'html', name: `${subject.fileName}.html`, file }] };
    });
  }
</script>

<Warnings {document} />
{#if hasOwnNotes}
  <label class="option"><input type="checkbox" bind:checked={withNotes} /> {t().withNotes}</label>
{/if}
<button type="button" class="primary" onclick={start}>{t().export}</button>
