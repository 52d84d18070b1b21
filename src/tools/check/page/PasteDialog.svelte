<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import { SETTING_NAMES } from '../link-settings';
  import type { Finding } from '../settings-text/findings';
  import { placeText, resolveSettings } from '../settings-text/read-settings';
  import Dialog from '#app/ui/Dialog.svelte';
  import { keepFocus } from '#app/ui/keep-focus';
  import t from '#texts/check-settings';
  import Notices from './Notices.svelte';
  import { choiceTitle, originText } from './setting-choices';
  import { readPasted, readSettingsFile, type SettingsSource } from './settings-files';
  import SkippedKeys from './SkippedKeys.svelte';

  /** The text stays in its field and goes with the dialog. State holds only what was found in it. */
  interface Props {
    readonly onread: (findings: readonly Finding[]) => void;
    readonly onclose: () => void;
  }
  const { onread, onclose }: Props = $props();
  const EXAMPLE = 'default.replication.factor=3\nmin.insync.replicas=2\nacks=all';

  let field = $state<HTMLTextAreaElement>();
  let picker = $state<HTMLInputElement>();
  let pasted = $state.raw<SettingsSource | null>(null);
  let files = $state.raw<readonly (SettingsSource & { readonly name: string })[]>([]);

  const sources = $derived(pasted === null ? files : [pasted, ...files]);
  const findings = $derived(sources.flatMap((source) => source.findings));
  const reading = $derived(resolveSettings(findings));
  const messagesOf = (wanted: string) =>
    reading.problems.filter(({ severity }) => severity === wanted).map(({ message }) => message);
  const errors = $derived.by(() => {
    const unread = sources.flatMap(({ error }) => error ?? []);
    return unread.length > 0 || sources.length === 0 ? unread : messagesOf('error');
  });
  const isUsable = $derived(sources.length > 0 && errors.length === 0);

  function readField(): void {
    const text = field?.value ?? '';
    pasted = text.trim() === '' ? null : readPasted(text);
  }

  async function addFiles(chosen: readonly File[]): Promise<void> {
    for (const file of chosen) {
      const source = await readSettingsFile(file);
      files = [...files, { ...source, name: file.name }];
    }
  }

  export function add(input: string | readonly File[]): void {
    if (typeof input !== 'string') void addFiles(input);
    else if (field !== undefined) {
      field.value = field.value === '' ? input : `${field.value}\n${input}`;
      readField();
    }
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    onread(findings);
    onclose();
  }
</script>

<Dialog title={t().dialogTitle} {onclose}>
  <form class="stack" tabindex="-1" onsubmit={submit} {@attach keepFocus}>
    <label class="field">
      {t().textLabel}
      <!-- A spelling checker may send the text to a server. -->
      <!-- The user opened this dialog to type. -->
      <!-- svelte-ignore a11y_autofocus -->
      <textarea
        bind:this={field}
        rows="7"
        autofocus
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
        placeholder={EXAMPLE}
        oninput={readField}
      ></textarea>
    </label>
    <p class="fine">{t().privacy}</p>
    {#if files.length > 0}
      <ul class="inline">
        {#each files as file (file)}
          <li class="badge option">
            <bdi>{file.name}</bdi>
            <button
              class="text-button"
              type="button"
              aria-label={t().removeFile(file.name)}
              onclick={() => {
                files = files.filter((other) => other !== file);
              }}
            >
              <X />
            </button>
          </li>
        {/each}
      </ul>
    {/if}
    <Notices {errors} warnings={isUsable ? messagesOf('warning') : []} />
    {#if isUsable}
      <dl data-testid="settings-read">
        {#each SETTING_NAMES as name (name)}
          {const origin = $derived(reading.origins[name])}
          <dt class={origin.kind}>{choiceTitle(name, reading.settings[name])}</dt>
          <dd class="muted">
            {origin.kind === 'read' ? t().readFrom(placeText(origin.place)) : originText(origin)}
          </dd>
        {/each}
      </dl>
      <SkippedKeys keys={reading.skipped} />
    {/if}
    <div class="inline spread">
      <button type="button" onclick={() => picker?.click()}>{t().chooseFiles}</button>
      <button type="submit" class="primary" disabled={!isUsable}>{t().checkButton}</button>
    </div>
    <input
      bind:this={picker}
      type="file"
      multiple
      hidden
      onchange={({ currentTarget }) => {
        add([...(currentTarget.files ?? [])]);
        currentTarget.value = '';
      }}
    />
  </form>
</Dialog>

<style>
  .uncertain + dd {
    color: var(--warn);
    font-weight: 600;
  }
  form {
    outline: none;
  }
  textarea {
    font: var(--text-xs)/1.4 var(--mono);
    white-space: pre;
  }
  li,
  dd {
    max-width: 100%;
    overflow-wrap: anywhere;
  }
  li button {
    min-width: var(--row-height);
    text-align: center;
  }
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 2px var(--space-4);
  }
  dt:not(.read) {
    font-weight: 400;
  }
</style>
