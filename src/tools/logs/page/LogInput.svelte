<script lang="ts">
  import { getFileOpener } from '#app/ui/file-opener';
  import { logs } from './logs.svelte';
  import t from '#texts/log-input';

  /** The paste box and the pickers. `onsubmit` is called when something is handed over to be read. */
  const { offersExample = false, onsubmit }: { offersExample?: boolean; onsubmit?: () => void } =
    $props();
  const openFiles = getFileOpener();
  const id = $props.id();

  /** A text area takes seconds to lay out a longer text, so such a paste is read at once instead. */
  const SHOWN_CHARACTERS = 300_000;
  const SAMPLE =
    'Topic: orders  Partition: 0  Leader: 1  Replicas: 1,2,3  Isr: 1,2\n[2025-03-04 10:15:02,123] INFO [Partition orders-0 broker=1] Shrinking ISR from 1,2,3 to 1,2';

  let box = $state<HTMLTextAreaElement>();
  let filePicker = $state<HTMLInputElement>();
  let folderPicker = $state<HTMLInputElement>();
  let isEmpty = $state(false);

  function open(inputs: readonly (File | string)[]): void {
    openFiles(inputs);
    onsubmit?.();
  }

  function openWithDraft(inputs: readonly (File | string)[]): void {
    open([...(logs.draft.trim() === '' ? [] : [logs.draft]), ...inputs]);
  }

  function submit(event: Event): void {
    event.preventDefault();
    isEmpty = logs.draft.trim() === '';
    if (isEmpty) box?.focus();
    else open([logs.draft]);
  }

  function picked({ currentTarget }: { currentTarget: HTMLInputElement }): void {
    const files = [...(currentTarget.files ?? [])];
    currentTarget.value = '';
    if (files.length > 0) openWithDraft(files);
  }

  function paste(event: ClipboardEvent): void {
    const files = [...(event.clipboardData?.files ?? [])].filter(
      ({ type }) => !type.startsWith('image/'),
    );
    const text = event.clipboardData?.getData('text/plain') ?? '';
    if (files.length === 0 && text.length <= SHOWN_CHARACTERS) return;
    event.preventDefault();
    openWithDraft(files.length > 0 ? files : [text]);
  }
</script>

<form class="stack" onsubmit={submit}>
  <label for="{id}-text"><b>{t().pasteLabel}</b></label>
  <textarea
    id="{id}-text"
    rows="9"
    wrap="off"
    spellcheck="false"
    autocomplete="off"
    autocapitalize="off"
    placeholder={t().placeholder(SAMPLE)}
    aria-describedby="{id}-privacy"
    bind:this={box}
    bind:value={logs.draft}
    onpaste={paste}
    oninput={() => (isEmpty = false)}
    onkeydown={(event) => {
      if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) submit(event);
    }}
  ></textarea>
  {#if isEmpty}<p class="error" role="alert">{t().pasteFirst}</p>{/if}
  <div class="inline">
    <button type="submit" class="large primary">{t().readButton}</button>
    <button class="large" type="button" onclick={() => filePicker?.click()}>
      {t().filesButton}
    </button>
    <button class="large" type="button" onclick={() => folderPicker?.click()}>
      {t().folderButton}
    </button>
    {#if offersExample}
      <span class="inline loose">
        <a href="#/logs/cluster-example">{t().clusterExampleLink}</a>
        <a href="#/logs/example">{t().exampleLink}</a>
      </span>
    {/if}
  </div>
  <p class="muted" id="{id}-privacy"><strong>{t().privacy}</strong> {t().privacyDetail}</p>
  <input
    type="file"
    multiple
    hidden
    data-testid="log-files"
    bind:this={filePicker}
    onchange={picked}
  />
  <input
    type="file"
    webkitdirectory
    hidden
    data-testid="log-folder"
    bind:this={folderPicker}
    onchange={picked}
  />
</form>

<style>
  textarea {
    padding: var(--space-3);
    font: var(--text-xs)/1.5 var(--mono);
  }
  span {
    margin-left: auto;
    padding-block: var(--space-2);
  }
</style>
