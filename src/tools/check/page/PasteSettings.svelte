<script lang="ts">
  import { tick } from 'svelte';
  import type { Finding } from '../settings-text/findings';
  import t from '#texts/check-settings';
  import PasteDialog from './PasteDialog.svelte';

  /** The button that opens the dialog. What is dropped or pasted anywhere on this page opens it too. */
  interface Props {
    readonly onread: (findings: readonly Finding[]) => void;
  }
  const { onread }: Props = $props();
  let isOpen = $state(false);
  let dialog = $state<{ add(input: string | readonly File[]): void }>();

  /** Takes the event from the page's own handler, which would open it as a run. */
  function intercept(event: Event): void {
    event.preventDefault();
    event.stopPropagation();
  }

  async function open(input: string | readonly File[]): Promise<void> {
    isOpen = true;
    await tick();
    dialog?.add(input);
  }

  function drag(event: DragEvent): void {
    if (event.dataTransfer?.types.includes('Files') === true) intercept(event);
  }

  function drop(event: DragEvent): void {
    const files = [...(event.dataTransfer?.files ?? [])];
    if (files.length === 0) return;
    intercept(event);
    void open(files);
  }

  function paste(event: ClipboardEvent): void {
    const files = [...(event.clipboardData?.files ?? [])].filter(
      ({ type }) => !type.startsWith('image/'),
    );
    if (files.length === 0 && event.target instanceof HTMLTextAreaElement) return;
    intercept(event);
    void open(files.length > 0 ? files : (event.clipboardData?.getData('text/plain') ?? ''));
  }
</script>

<svelte:window
  ondragentercapture={drag}
  ondragovercapture={drag}
  ondropcapture={drop}
  onpastecapture={paste}
/>

<button
  class="large primary"
  type="button"
  onclick={() => {
    isOpen = true;
  }}
>
  {t().pasteButton}
</button>
{#if isOpen}
  <PasteDialog
    bind:this={dialog}
    {onread}
    onclose={() => {
      isOpen = false;
    }}
  />
{/if}
