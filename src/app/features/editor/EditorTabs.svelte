<script lang="ts">
  import type { Command } from '../../../core/command';
  import { getRunContext } from '../../run/context';
  import { getUiContext } from '../../ui/context';
  import { keepFocus } from '../../ui/keep-focus';
  import { actionOf, pressOf } from '../../ui/keys';
  import { lessonEnding } from '../../ui/messages/lesson-ending';
  import SegmentedSwitch from '../../ui/SegmentedSwitch.svelte';
  import CommandList from './CommandList.svelte';
  import { downloadLesson } from './download';
  import { editing } from './editing.svelte';
  import type { LessonEditor } from './editor.svelte';
  import EndingTab from './EndingTab.svelte';
  import LessonDetails from './LessonDetails.svelte';
  import { editor as t } from './messages/editor';
  import { editorMenu } from './messages/editor-menu';
  import { endingForm } from './messages/ending-form';
  import { tryForm } from './messages/try-form';
  import StepList from './StepList.svelte';
  import TryTab from './TryTab.svelte';

  const { editor, isShown }: { editor: LessonEditor; isShown: boolean } = $props();
  const { session, commands, notify } = getRunContext();
  const { toast } = getUiContext();
  type Tab = 'steps' | 'commands' | 'try' | 'ending' | 'details';
  let chosenTab = $state<Tab>('steps');
  const isTrying = $derived((session.run?.tryIt ?? null) !== null);
  /** The other tabs are about the lesson's own run. */
  const tab = $derived(isTrying ? 'try' : chosenTab);
  const problems = $derived(editor.review.problems.filter(({ kind }) => kind !== 'invariant'));

  function choose(next: Tab): void {
    chosenTab = next;
    if (next === 'try') void editor.showTryIt();
    else if (isTrying) void editor.show(0);
  }

  /** Undo also works inside the inputs that save as one types, so that there is only one history. */
  function keydown(event: KeyboardEvent): void {
    if (!isShown || (event.target instanceof Element && event.target.closest('dialog'))) return;
    const action = actionOf({ ...pressOf(event), typing: false })?.do;
    if (action !== 'undo' && action !== 'redo') return;
    event.preventDefault();
    event.stopPropagation();
    void editor[action]();
  }

  function mounted(heading: HTMLElement): () => void {
    heading.focus();
    commands.insert = insert;
    return () => {
      if (commands.insert === insert) commands.insert = null;
      // Playlists and presentations read the lesson's steps from the catalogue.
      void editor.savedId().then(() => session.refreshCatalogue());
    };
  }

  /** Adds a command that was given on the stage or with a key. */
  async function insert(command: Command): Promise<void> {
    if (isTrying) {
      notify(tryForm().existingHint);
      return;
    }
    const before = editor.lesson;
    await editor.edit(() => editor.withCommandAtPlayhead(command));
    if (editor.lesson === before) return;
    const added = editor.lesson;
    notify(t().commandAdded, {
      label: t().undo,
      run: () => {
        toast.dismiss();
        if (editor.lesson === added) void editor.undo();
      },
    });
  }

  async function download(): Promise<void> {
    await downloadLesson(session, await editor.savedId());
  }

  async function close(): Promise<void> {
    if (editor.ended(editor.lesson) !== editor.lesson)
      await editor.edit((lesson) => ({ lesson: editor.ended(lesson) }));
    notify(editor.status === 'notStored' ? t().notStoredAdvice : t().savedInLibrary, {
      label: t().download,
      run: () => void download(),
    });
    editing.close();
    document.getElementById('next-button')?.focus();
  }
</script>

<svelte:window onkeydowncapture={keydown} />

<header>
  <div>
    <h2 tabindex="-1" {@attach mounted}>{editorMenu().editLesson}</h2>
    <span data-testid="save-status">{t()[editor.status]}</span>
  </div>
  <button type="button" aria-disabled={!editor.canUndo} onclick={editor.undo}>{t().undo}</button>
  <button type="button" aria-disabled={!editor.canRedo} onclick={editor.redo}>{t().redo}</button>
  <button type="button" onclick={close}>{t().done}</button>
</header>
<div class="tabs">
  <SegmentedSwitch
    label={t().parts}
    options={[
      { value: 'steps', name: t().stepsTab },
      { value: 'commands', name: t().commandsTab },
      { value: 'try', name: lessonEnding().tryIt },
      { value: 'ending', name: endingForm().endingTab },
      { value: 'details', name: t().detailsTab },
    ]}
    bind:value={() => tab, choose}
  />
  <span class="count" role="status">
    {problems.length > 0 ? t().problemCount(problems.length) : ''}
  </span>
</div>
<div class="content" tabindex="-1" {@attach keepFocus}>
  {#if editor.status === 'notStored'}
    <p class="problem" role="alert">
      {t().notStoredAdvice}
      <button type="button" onclick={download}>{t().download}</button>
    </p>
  {/if}
  {#if tab === 'steps'}
    <StepList {editor} />
  {:else if tab === 'commands'}
    <CommandList {editor} />
  {:else if tab === 'try'}
    <TryTab {editor} />
  {:else if tab === 'ending'}
    <EndingTab {editor} />
  {:else}
    <LessonDetails {editor} ondownload={download} />
  {/if}
</div>

<style>
  header {
    display: flex;
    align-items: center;
    gap: 6px;
    padding: 6px var(--space-3) 6px var(--space-4);
    border-bottom: 1px solid var(--line);
  }
  header div {
    flex: 1;
    min-width: 0;
    line-height: 1.25;
  }
  h2 {
    margin: 0;
    font-size: var(--text-l);
    outline: none;
  }
  header span {
    color: var(--ink2);
    font-size: var(--text-xs);
  }
  .content {
    position: relative;
    flex: 1;
    min-height: 0;
    display: flex;
    flex-direction: column;
    gap: 10px;
    overflow-y: auto;
    padding: var(--space-1) var(--space-4) 0;
    outline: none;
    /* Keeps a focused control clear of the footer. */
    scroll-padding-bottom: 70px;
  }
  .tabs {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: 0 6px;
    padding: 6px var(--space-4);
  }
  .tabs :global(button) {
    padding-inline: var(--space-2);
  }
  .count {
    color: var(--bad);
    font-size: var(--text-xs);
    font-weight: 600;
  }
  button[aria-disabled='true'] {
    opacity: 0.55;
    cursor: not-allowed;
  }

  /* The look that the tabs share. */
  .content :global {
    ol,
    ul {
      list-style: none;
      margin: 0;
      padding: 0;
    }
    .input {
      display: grid;
      gap: 3px;
      font-size: var(--text-xs);
      font-weight: 600;
    }
    .input :is(input, select, textarea) {
      width: 100%;
      font-weight: 400;
    }
    textarea {
      padding: 5px 10px;
      border: 1px solid var(--ink3);
      border-radius: var(--radius-m);
      background: var(--surface);
      color: var(--ink);
      font: inherit;
      resize: vertical;
      field-sizing: content;
      min-height: 3.6em;
    }
    ::placeholder {
      color: var(--ink2);
      font-style: italic;
    }
    .hint {
      margin: 0;
      color: var(--ink2);
      font-size: var(--text-xs);
    }
    .row {
      display: grid;
      grid-auto-flow: column;
      grid-auto-columns: 1fr;
      gap: var(--space-2);
    }
    .actions {
      display: flex;
      flex-wrap: wrap;
      align-items: end;
      gap: 6px;
    }
    .problem {
      display: grid;
      justify-items: start;
      gap: 6px;
      margin: 0;
      padding: var(--space-2) 10px;
      border-radius: var(--radius-m);
      background: var(--bad-bg);
      font-size: var(--text-xs);
      overflow-wrap: anywhere;
    }
    .item {
      border: 1px solid transparent;
      border-radius: var(--radius-l);
    }
    .item:has(> [aria-current]) {
      border-color: var(--accent);
    }
    .item > button {
      display: flex;
      align-items: baseline;
      gap: var(--space-2);
      width: 100%;
      padding: 6px 10px;
      border: 0;
      border-radius: var(--radius-m);
      background: none;
      font-size: var(--text-s);
      text-align: start;
      overflow-wrap: anywhere;
      outline-offset: -2px;
      /* Keeps a focused step clear of the footer. */
      scroll-margin-bottom: 56px;
    }
    .item > button:hover {
      background: var(--isr);
    }
    .item .time {
      flex: none;
      width: 4.2em;
      color: var(--ink2);
      font-size: var(--text-xs);
      font-variant-numeric: tabular-nums;
    }
    .item .form {
      display: grid;
      grid-template-columns: 100%;
      gap: 10px;
      padding: var(--space-1) 10px 10px;
    }
    footer {
      position: sticky;
      bottom: 0;
      display: flex;
      gap: 6px;
      margin: auto -16px 0;
      padding: var(--space-2) var(--space-4);
      border-top: 1px solid var(--line);
      background: var(--surface);
    }
  }
  @media (width < 1024px) {
    header {
      padding-block: 3px;
    }
    .content :global(.item > button) {
      align-items: center;
    }
    .content :global(footer) {
      padding-block: var(--space-1);
    }
  }
</style>
