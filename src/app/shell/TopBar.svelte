<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { shell as t } from './messages/shell';
  import type { InvariantInfo } from '../../worker/protocol';
  import LanguageButton from './LanguageButton.svelte';
  import { getRunContext } from '../run/context';
  import { getUiContext } from '../ui/context';
  import type { PresentationMode } from '../features/present/mode.svelte';
  import { openVideoExport, share } from './actions';
  import type { Layout } from './layout.svelte';
  import type { Router } from './router.svelte';

  const {
    layout,
    router,
    presentation,
  }: { layout: Layout; router: Router; presentation: PresentationMode } = $props();
  const context = getRunContext();
  const ui = getUiContext();
  const { session, player, commands } = context;
  const { theme, dialogs } = ui;
  const { run, index } = $derived(session);

  /** The widths at which MainLayout shows the scenario list as a sheet. */
  const narrow = new MediaQuery('width < 1264px');
  const list = $derived(narrow.current ? 'sheetShown' : 'listShown');

  /** On a phone the actions fold behind one button. */
  let menuShown = $state(false);
  const isBroken = (invariant: InvariantInfo): boolean =>
    invariant.broken !== null && invariant.broken.frame <= index;
  const broken = $derived(run?.invariants.filter(isBroken) ?? []);
  const total = $derived(run?.invariants.length ?? 0);
  const title = $derived(
    run === null
      ? ''
      : `${run.scenarioNumber === null ? '' : `${run.scenarioNumber} · `}${run.title}`,
  );
</script>

<header class:crowded={broken.length > 0}>
  <button
    type="button"
    class="menu"
    aria-expanded={layout[list]}
    aria-label={t().scenarios}
    onclick={() => {
      layout[list] = !layout[list];
    }}>☰</button
  >
  <b class="name">isrscope</b>
  <h1 data-testid="title" {title}>{title}</h1>
  {#if run !== null}
    <span class="chip model">{run.modelTitle}</span>
    {#if run.role === 'reader'}<span class="chip">{t().followingAnotherTab}</span>{/if}
  {/if}
  <span class="space"></span>
  {#if run !== null && total > 0}
    <div class="lamps" data-testid="invariants">
      <span class="row" class:many={total > 9} aria-hidden="true">
        {#each run.invariants as invariant (invariant.id)}
          <i class:broken={isBroken(invariant)} title={invariant.claim}></i>
        {/each}
      </span>
      {#if broken.length === 0}
        <span>{t().ofInvariantsHold(total)}</span>
      {:else}
        {@const first = broken.reduce((a, b) =>
          (a.broken?.frame ?? 0) <= (b.broken?.frame ?? 0) ? a : b,
        )}
        <button
          type="button"
          class="bad"
          title={first.broken?.finding ?? first.claim}
          onclick={() => {
            player.seek(first.broken?.frame ?? 0);
          }}>{t().ofBrokenFirstAt(broken.length, total, first.broken?.frame ?? 0)}</button
        >
      {/if}
    </div>
  {/if}
  <button
    type="button"
    class="fold"
    aria-expanded={menuShown}
    aria-label={t().moreActions}
    onclick={() => {
      menuShown = !menuShown;
    }}>⋮</button
  >
  <div class="actions" class:shown={menuShown}>
    <button type="button" onclick={commands.branch} title="b">{t().branchHere}</button>
    <button type="button" onclick={() => share(context, ui, router.hash ?? '')}>{t().share}</button>
    <button
      type="button"
      onclick={() => {
        openVideoExport(context, ui);
      }}
      title="v">{t().video}</button
    >
    <button
      type="button"
      onclick={() => {
        presentation.start();
      }}
      title="p">{t().present}</button
    >
    <a href="#/kips" title={t().whatEachKipChanged}>{t().learn}</a>
    <button
      type="button"
      onclick={theme.next}
      aria-label={t().theme(theme.current)}
      title={t().theme(theme.current)}>◐</button
    >
    <LanguageButton />
    <button
      type="button"
      onclick={() => {
        dialogs.open({ kind: 'keys' });
      }}
      aria-label={t().keys}
      title="?">?</button
    >
  </div>
</header>

<style>
  header {
    /* Painted by itself, and so not again with every frame. */
    isolation: isolate;
    display: flex;
    align-items: center;
    gap: 10px;
    padding: 0 16px;
    min-height: 46px;
    background: var(--surface);
    border-bottom: 1px solid var(--line);
  }
  .name {
    font-size: 15px;
    letter-spacing: -0.01em;
  }
  h1 {
    margin: 0;
    font-size: 14px;
    font-weight: 400;
    color: var(--ink2);
    white-space: nowrap;
    overflow: hidden;
    text-overflow: ellipsis;
    min-width: 0;
  }
  .menu {
    padding: 2px 8px;
  }
  .space {
    flex: 1;
  }
  .chip {
    padding: 2px 9px;
    border-radius: 9px;
    font: 11px var(--mono);
    border: 1px solid var(--line2);
    color: var(--ink2);
    white-space: nowrap;
  }
  .lamps {
    display: flex;
    align-items: center;
    gap: 8px;
    font-size: 12px;
    color: var(--ink2);
    white-space: nowrap;
  }
  .row {
    display: flex;
    gap: 4px;
  }
  i {
    width: 7px;
    height: 7px;
    border-radius: 50%;
    background: var(--ok);
  }
  i.broken {
    border-radius: 0;
    background: var(--bad);
    outline: 1px solid var(--bad);
    outline-offset: 1px;
  }
  .bad {
    color: var(--bad);
    border-color: var(--bad);
    font-weight: 600;
  }
  /* The title gives way, never a button: a bar whose height changes moves everything. */
  .actions {
    flex-shrink: 0;
    white-space: nowrap;
    display: flex;
    gap: 6px;
  }
  .actions > :global(button) {
    padding-inline: 9px;
  }
  a {
    padding: 5px 9px;
    border: 1px solid var(--line2);
    border-radius: 7px;
    background: var(--surface);
    color: var(--ink);
    font-size: 12px;
    text-decoration: none;
  }
  .fold {
    display: none;
  }
  /* Lamps, name and model give way before the title does. */
  @media (width < 1600px) {
    .many {
      display: grid;
      grid-template-columns: repeat(6, auto);
    }
  }
  @media (width < 1360px) {
    .crowded .name {
      display: none;
    }
  }
  @media (width < 1264px) {
    .crowded .model {
      display: none;
    }
  }
  @media (width < 1180px) {
    .row {
      display: none;
    }
  }
  @media (width < 1024px) {
    header {
      flex-wrap: wrap;
      gap: 6px 8px;
      padding: 6px 10px;
    }
    .name,
    .model {
      display: none;
    }
    h1 {
      flex: 1 1 55%;
      color: var(--ink);
      font-weight: 700;
    }
    .space {
      display: none;
    }
    h1 {
      order: 0;
    }
    .lamps {
      order: 3;
    }
    .fold {
      display: block;
      order: 2;
    }
    .actions {
      display: none;
      order: 4;
      flex: 0 1 100%;
      flex-wrap: wrap;
    }
    /* All in one row, down to 360 px. */
    .actions > * {
      flex: 1 1 auto;
      padding: 0 3px;
    }
    a {
      display: grid;
      place-items: center;
    }
    .actions.shown {
      display: grid;
      grid-template-columns: repeat(4, 1fr);
      gap: 4px;
    }
    .menu,
    .fold,
    .actions > :global(button),
    .lamps button {
      min-height: 44px;
      min-width: 44px;
    }
  }
</style>
