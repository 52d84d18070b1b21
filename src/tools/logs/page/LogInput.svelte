<script lang="ts">
  import { getFileOpener } from '../../../app/ui/file-opener';
  import { logs } from './logs.svelte';
  import { logInput as t } from './messages/log-input';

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

<form onsubmit={submit}>
  <label for="{id}-text">{t().pasteLabel}</label>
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
    }}></textarea>
  {#if isEmpty}<p class="empty" role="alert">{t().pasteFirst}</p>{/if}
  <div class="actions">
    <button type="submit" class="primary">{t().readButton}</button>
    <button type="button" onclick={() => filePicker?.click()}>{t().filesButton}</button>
    <button type="button" onclick={() => folderPicker?.click()}>{t().folderButton}</button>
    {#if offersExample}
      <span>
        <a href="#/logs/cluster-example">{t().clusterExampleLink}</a>
        <a href="#/logs/example">{t().exampleLink}</a>
      </span>
    {/if}
  </div>
  <p id="{id}-privacy"><strong>{t().privacy}</strong> {t().privacyDetail}</p>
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
  form {
    display: grid;
    grid-template-columns: 100%;
    gap: 10px;
  }
  label {
    font-weight: 600;
  }
  textarea {
    width: 100%;
    padding: var(--space-3) 14px;
    border: 1px solid var(--ink3);
    border-radius: var(--radius-l);
    background: var(--surface);
    color: var(--ink);
    font: var(--text-xs)/1.5 var(--mono);
    resize: vertical;
  }
  textarea::placeholder {
    color: var(--ink2);
  }
  .actions {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-2);
  }
  button {
    padding: 9px 18px;
    font-size: var(--text-m);
  }
  span {
    display: flex;
    flex-wrap: wrap;
    gap: 0 20px;
    margin-left: auto;
  }
  a {
    padding: 10px 0;
    color: var(--accent);
    font-weight: 600;
  }
  p {
    margin: 0;
    color: var(--ink2);
    font-size: var(--text-s);
  }
  strong {
    color: var(--ink);
  }
  .empty {
    color: var(--bad);
  }
</style>
