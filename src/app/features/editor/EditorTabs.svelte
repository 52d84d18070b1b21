<script lang="ts">
  import type { Command } from '#core/command';
  import { getRunContext } from '../../run/context';
  import { getUiContext } from '../../ui/context';
  import { keepFocus } from '../../ui/keep-focus';
  import { actionOf, pressOf } from '../../ui/keys';
  import lessonEnding from '#texts/lesson-ending';
  import SegmentedSwitch from '../../ui/SegmentedSwitch.svelte';
  import CommandList from './CommandList.svelte';
  import { downloadLesson } from './download';
  import { editing } from './editing.svelte';
  import type { LessonEditor } from './editor.svelte';
  import EndingTab from './EndingTab.svelte';
  import LessonDetails from './LessonDetails.svelte';
  import t from '#texts/editor';
  import editorMenu from '#texts/editor-menu';
  import endingForm from '#texts/ending-form';
  import tryForm from '#texts/try-form';
  import StepList from './StepList.svelte';
  import TryTab from './TryTab.svelte';

  const { editor, isShown }: { editor: LessonEditor; isShown: boolean } = $props();
  const { session, commands, notify } = getRunContext();
  const { toast } = getUiContext();
  type Tab = 'steps' | 'commands' | 'try' | 'ending' | 'details';
  let chosenTab = $state<Tab>('steps');
  const isTrying = $derived(session.run?.kind === 'tryIt');
  /** The other tabs are about the lesson's own run. */
  const tab = $derived(isTrying ? 'try' : chosenTab);
  const problems = $derived(editor.review.problems.filter(({ kind }) => kind !== 'invariant'));

  let content: HTMLElement | undefined;

  function choose(next: Tab): void {
    if (content && next !== tab) content.scrollTop = 0;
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
    notify(editor.status === 'notStored' ? t().notStoredAdvice : t().savedInMyLessons, {
      label: t().download,
      run: () => void download(),
    });
    editing.close();
    document.getElementById('next-button')?.focus();
  }
</script>

<svelte:window onkeydowncapture={keydown} />

<header class="inline">
  <div>
    <h2 tabindex="-1" {@attach mounted}>{editorMenu().editLesson}</h2>
    <span class="fine" data-testid="save-status">{t()[editor.status]}</span>
  </div>
  <button type="button" aria-disabled={!editor.canUndo} onclick={editor.undo}>{t().undo}</button>
  <button type="button" aria-disabled={!editor.canRedo} onclick={editor.redo}>{t().redo}</button>
  <button type="button" onclick={close}>{t().done}</button>
</header>
<div class="tabs inline spread">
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
  <span class="fine error" role="status">
    {problems.length > 0 ? t().problemCount(problems.length) : ''}
  </span>
</div>
<div class="content" tabindex="-1" bind:this={content} {@attach keepFocus}>
  {#if editor.status === 'notStored'}
    <p class="callout error" role="alert">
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
    <LessonDetails
      {editor}
      ondownload={async (type) => downloadLesson(session, await editor.savedId(), type)}
    />
  {/if}
</div>

<style>
  header {
    padding: var(--space-1) var(--space-4);
    border-bottom: 1px solid var(--line);
  }
  header div {
    flex: 1;
    min-width: 0;
    line-height: 1.25;
  }
  .content {
    position: relative;
    flex: 1;
    min-height: 0;
    display: flex;
    flex-direction: column;
    gap: var(--space-2);
    overflow-y: auto;
    padding: var(--space-1) var(--space-4) 0;
    outline: none;
    /* Keeps a focused control clear of the footer. */
    scroll-padding-bottom: 70px;
  }
  .tabs {
    row-gap: 0;
    padding: var(--space-1) var(--space-4);
  }
  .tabs :global(button) {
    flex: auto;
    padding-inline: var(--space-1);
  }

  /* The look that the tabs share. */
  .content :global {
    .field {
      grid-template-columns: minmax(0, 1fr);
    }
    textarea {
      field-sizing: content;
      min-height: 3.6em;
    }
    .row {
      display: grid;
      grid-auto-flow: column;
      grid-auto-columns: 1fr;
      align-items: end;
      gap: var(--space-2);
    }
    .inline:has(> .field) {
      align-items: end;
    }
    .inline > .field {
      flex: 1 1 130px;
    }
    .entry:has(> [aria-current]) {
      border: 1px solid var(--accent);
      border-radius: var(--radius-m);
    }
    .item {
      display: flex;
      align-items: center;
      gap: var(--space-2);
      overflow-wrap: anywhere;
      /* Keeps a focused step clear of the footer. */
      scroll-margin-bottom: 56px;
    }
    .time {
      flex: 0 0 4.2em;
      font-variant-numeric: tabular-nums;
    }
    .form {
      padding: var(--space-2);
    }
    footer {
      position: sticky;
      bottom: 0;
      display: flex;
      gap: var(--space-2);
      margin: auto calc(-1 * var(--space-4)) 0;
      padding: var(--space-1) var(--space-4);
      border-top: 1px solid var(--line);
      background: var(--page);
    }
  }
  .tabs :global([role='group']) {
    flex: auto;
  }
</style>
