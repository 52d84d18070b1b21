<script lang="ts">
  import Redo from '@lucide/svelte/icons/redo-2';
  import Undo from '@lucide/svelte/icons/undo-2';
  import { untrack } from 'svelte';
  import t from '#texts/editor';
  import { getRunContext } from '../../run/context';
  import { actionOf, pressOf } from '../../ui/keys';
  import AddButtons from './AddButtons.svelte';
  import { addPictures, picturesIn } from './add-pictures';
  import { editing } from './editing.svelte';
  import type { LessonEditor } from './editor.svelte';
  import WidthHandle from './WidthHandle.svelte';

  /** The document's text, between its title and the buttons that write into it. */
  interface Props {
    readonly editor: LessonEditor;
    /** The name of a served file. */
    readonly fileName: string | undefined;
    readonly isShown: boolean;
  }
  const { editor, fileName, isShown }: Props = $props();
  const WITH_OWN_KEYS = 'dialog, [role=menu], input, select, textarea';
  const context = getRunContext();
  const { session, notify } = context;
  const { draft } = untrack(() => editor);
  const { mistakes } = $derived(draft.saved);
  const mistake = $derived(mistakes.find(({ line }) => line === editor.line) ?? mistakes[0]);

  let follows = untrack(() => editor.startLine === null);
  $effect(() => {
    const { index } = session;
    untrack(() => {
      if (follows) editor.follow(index);
      follows = true;
    });
  });

  /** There is one history, and letters are never shortcuts, also while the focus is on the stage. */
  function keydown(event: KeyboardEvent): void {
    if (!isShown || editor.isReadOnly) return;
    const { key, target, ctrlKey, metaKey, isComposing } = event;
    const action = actionOf(pressOf(event))?.do;
    if (action === 'undo' || action === 'redo') {
      event.preventDefault();
      event.stopPropagation();
      editor[action]();
      return;
    }
    const isTyped = /^(.|Enter)$/u.test(key) && !ctrlKey && !metaKey && !isComposing;
    if (!isTyped || (target instanceof Element && target.closest(WITH_OWN_KEYS) !== null)) return;
    const isUsedUp = editor.take(key);
    if (isUsedUp) event.preventDefault();
    if (isUsedUp || /^\S$/u.test(key)) event.stopPropagation();
  }

  /** Wherever a picture is pasted or dropped, it goes into the cursor's step. The page opens any other file. */
  function takePictures(event: ClipboardEvent | DragEvent): void {
    const pictures = picturesIn(
      'clipboardData' in event ? event.clipboardData : event.dataTransfer,
    );
    if (pictures.length === 0 || editor.isReadOnly) return;
    event.preventDefault();
    void addPictures(editor, pictures, context);
  }

  const download = (): void => void editor.download('markdown');

  async function close(): Promise<void> {
    await draft.save();
    const error = draft.saved.mistakes.find(({ isError }) => isError);
    const withError = draft.saved.places === null ? t().closedWithOldRun : t().closedWithError;
    const saved = error === undefined ? t().savedInMyLessons : withError(error.line);
    if (!editor.isReadOnly)
      notify(draft.status === 'notStored' ? t().notStoredAdvice : saved, {
        label: t().download,
        run: download,
      });
    editing.close();
    document.getElementById('next-button')?.focus();
  }
</script>

<svelte:window
  onfocus={editor.catchUp}
  onkeydowncapture={keydown}
  onpastecapture={takePictures}
  ondropcapture={takePictures}
  onbeforeunload={() => void draft.save()}
/>

{#snippet history(label: string, Icon: typeof Undo, isPossible: boolean, onclick: () => void)}
  <button
    type="button"
    class="quiet"
    aria-label={label}
    title={label}
    aria-disabled={!isPossible}
    {onclick}
  >
    <Icon />
  </button>
{/snippet}

<WidthHandle />
<header class="inline">
  <div>
    <p>
      {#if editor.isReadOnly}
        {fileName}
      {:else}
        <span data-testid="save-status">{t()[draft.status]}</span>
      {/if}
    </p>
    <h2>{session.run?.title}</h2>
  </div>
  {#if !editor.isReadOnly}
    {@render history(t().undo, Undo, editor.canUndo, editor.undo)}
    {@render history(t().redo, Redo, editor.canRedo, editor.redo)}
  {/if}
  <button type="button" onclick={close}>{t().done}</button>
</header>
<div
  class="text"
  data-text-field
  {@attach (host: HTMLElement) => untrack(() => editor.attach(host))}
></div>
<footer>
  <div
    class={['request-box', mistake && (mistake.isError ? 'tone-bad' : 'tone-warn')]}
    role="status"
    data-testid="editor-message"
  >
    {#if draft.status === 'notStored'}
      {t().notStoredAdvice}
      <button type="button" class="link" onclick={download}>{t().download}</button>
    {:else if mistake === undefined && editor.faultLine !== null}
      {t().hasWaited}
      <button type="button" class="link" onclick={editor.splitBeforeWait}>
        {t().actBeforeWait}
      </button>
    {:else if mistake === undefined}
      {editor.isReadOnly ? t().servedHint : t().hint}
    {:else}
      <button
        type="button"
        class="link"
        onclick={() => {
          editor.showLine(mistake.line);
        }}
      >
        {t().line(mistake.line)}
      </button>
      {mistake.sentence}
      {#if mistakes.length > 1}{t().moreMistakes(mistakes.length - 1)}{/if}
      {#if draft.saved.places === null}{t().lastGoodRun}{/if}
    {/if}
  </div>
  <p class="visually-hidden" role="status">{editor.news}</p>
  {#if !editor.isReadOnly}<AddButtons {editor} />{/if}
</footer>

<style>
  header {
    flex-wrap: nowrap;
    gap: var(--space-1);
    padding: var(--space-2) var(--space-4);
    border-bottom: 1px solid var(--line);
  }
  header div {
    flex: 1;
    min-width: 0;
  }
  header p,
  h2 {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  header p {
    color: var(--ink2);
    font-size: var(--text-xs);
    font-weight: 600;
  }
  h2 {
    font-size: var(--text-l);
  }
  .quiet {
    padding-inline: 6px;
  }
  .text {
    flex: 1;
    min-height: 0;
  }
  footer {
    display: grid;
    gap: var(--space-2);
    padding: var(--space-2) var(--space-4);
    border-top: 1px solid var(--line);
  }
  .request-box {
    max-height: calc(4lh + 24px);
    overflow-y: auto;
    background: var(--tone-bg, var(--accent-bg));
    font-size: var(--text-s);
  }
  .link {
    min-height: 0;
  }
</style>
