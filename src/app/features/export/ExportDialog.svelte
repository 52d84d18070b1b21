<script lang="ts">
  import t from '#texts/export';
  import { chosen } from '#i18n/texts';
  import { onDestroy, untrack } from 'svelte';
  import Dialog from '../../ui/Dialog.svelte';
  import type { ExportFormat } from '../../ui/dialogs.svelte';
  import PicturePanel from '../pictures/PicturePanel.svelte';
  import { htmlFileOf } from '../single-file/html-file';
  import DeckPanel from './DeckPanel.svelte';
  import { formatsOf, warningsOf, type Exportable } from './exportable';
  import { Exporter } from './exporter.svelte';
  import ExportStatus from './ExportStatus.svelte';
  import VideoPanel from './VideoPanel.svelte';

  interface Props {
    readonly subject: Exportable;
    /** The format with which the dialog opens. */
    readonly first?: ExportFormat | undefined;
    readonly onclose: () => void;
  }
  const { subject: given, first, onclose }: Props = $props();
  const subject = untrack(() => given);
  const { fileName, saved, deck, video, handout } = subject;
  const formats = formatsOf(subject);
  let format = $state(formats.find((each) => each === first) ?? formats[0]);

  const exporter = new Exporter();
  onDestroy(exporter.reset);
  const { phase } = $derived(exporter);
  const isChoosing = $derived(phase.kind === 'choosing' || phase.kind === 'failed');
  let status = $state<ExportStatus>();
  let hasStarted = false;
  let withNotes = $state(false);

  function exportHtml(load: NonNullable<typeof saved>): Promise<void> {
    return exporter.start(async ({ signal }) => {
      const file = await htmlFileOf(await load(), chosen().language, signal, { withNotes });
      return { files: [{ kind: 'html', name: `${fileName}.html`, file }] };
    });
  }

  /** The panel stays mounted during an export, so that it keeps its choices. Its button gets the focus back. */
  function focusOnReturn(panel: HTMLElement): void {
    if (isChoosing && hasStarted) panel.querySelector<HTMLElement>('.primary')?.focus();
    hasStarted ||= !isChoosing;
  }
</script>

<Dialog title={t().dialogTitle} onclose={() => status?.leave()}>
  <ExportStatus bind:this={status} {exporter} {onclose} />
  <div class="flow" hidden={!isChoosing} {@attach focusOnReturn}>
    {#if formats.length > 1}
      <fieldset>
        <legend class="visually-hidden">{t().formatsName}</legend>
        <div class="cards formats">
          {#each formats as each (each)}
            <label class="card option">
              <input
                type="radio"
                name="export-format"
                value={each}
                bind:group={format}
                onchange={exporter.reset}
              />
              {t()[each]}
            </label>
          {/each}
        </div>
      </fieldset>
    {/if}
    {#if format !== undefined}<p>{t()[`${format}Summary`]}</p>{/if}
    {#if format === 'html' || format === 'pptx' || format === 'pdf'}
      {#each warningsOf(subject, format) as warning (warning)}
        <p class="card callout">
          {warning}
        </p>
      {/each}
    {/if}
    {#if format === 'html' && saved}
      {#if subject.hasOwnNotes}
        <label class="option">
          <input type="checkbox" bind:checked={withNotes} />
          {t().withNotes}
        </label>
      {/if}
      <button type="button" class="primary" onclick={() => exportHtml(saved)}>{t().export}</button>
    {:else if (format === 'pptx' || format === 'pdf') && deck}
      <DeckPanel {format} subject={deck} {fileName} {exporter} />
    {:else if format === 'video' && video}
      <VideoPanel subject={video} {exporter} />
    {:else if format === 'picture' && deck && 'run' in deck}
      <PicturePanel run={deck.run} />
    {:else if format === 'handout'}
      <p><a class="button primary" href={handout} onclick={onclose}>{t().openHandout}</a></p>
    {/if}
  </div>
</Dialog>

<style>
  /* The panels differ in height, and the formats must not move away from the pointer. */
  :global(dialog):has(.formats) {
    margin-top: clamp(12px, 50vh - 330px, 15vh);
  }
  .formats {
    --card-width: 130px;
    gap: var(--space-2);
  }
  .formats label {
    padding-block: var(--space-1);
    font-weight: 600;
    cursor: pointer;
  }
  .formats label:has(:checked) {
    border-color: var(--accent);
    color: var(--accent);
  }
</style>
