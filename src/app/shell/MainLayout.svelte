<script lang="ts">
  import { page as t } from '../ui/messages/page';
  import { milliseconds } from '../../i18n/words';
  import { stageColumns } from '../features/stage/layout/columns';
  import { phoneStageHeight } from '../features/stage/layout/layout';
  import TimelineFooter from './TimelineFooter.svelte';
  import MainView from './MainView.svelte';
  import ActionBar from './ActionBar.svelte';
  import type { Page } from './page.svelte';
  import { observeSize } from '../ui/observe-size';
  import UpcomingBar from '../features/upcoming/UpcomingBar.svelte';
  import ScenarioList from '../features/library/ScenarioList.svelte';
  import SidePanel from './SidePanel.svelte';
  import Tour from '../features/tour/Tour.svelte';
  import PhoneFooter from './PhoneFooter.svelte';

  const { page }: { page: Page } = $props();
  const { session, controls, lessons } = $derived(page);
  const { run, moment, catalogue } = $derived(session);
  const inSpaceTime = $derived(controls.view === 'space-time');
  /** Frames that space-time shows. */
  let shown = $state.raw<{ readonly from: number; readonly to: number } | null>(null);
  let width = $state(704);
  let height = $state(390);
  let footWidth = $state(1280);
  const phone = $derived(footWidth < 1024);
  /** A tablet held upright: the page flows as on a phone, and its stage has room for everything. */
  const tablet = $derived(phone && footWidth >= 700);
  const smallStage = $derived(phone && !tablet);
  /** Px of a tablet's stage. */
  const TABLET_STAGE = 440;
  const hasClock = $derived(run?.commandTypes.includes('runUntil') ?? false);
  const brokerCount = $derived(run?.config.brokers.length ?? 2);
  const label = $derived(
    moment === null
      ? ''
      : t().frameOfT(moment.frame.index, session.lastFrame, milliseconds(moment.frame.view.nowMs)),
  );

  const PHONE_SPACE_TIME = 476;

  const stageHeight = $derived.by(() => {
    if (!phone) return null;
    if (inSpaceTime) return `${PHONE_SPACE_TIME}px`;
    return `${tablet ? TABLET_STAGE : phoneStageHeight(brokerCount)}px`;
  });

  /** The window of the logs follows the room there is for them. */
  function resized(size: { readonly width: number; readonly height: number }): void {
    ({ width, height } = size);
    const room = { width, height, phone: smallStage };
    void session.fit((brokers) => stageColumns({ ...room, brokers }));
  }
</script>

{#snippet ahead()}
  <UpcomingBar {page} width={footWidth} />
{/snippet}

<main class:without-list={!controls.listShown}>
  {#if catalogue !== null}
    <nav class:sheet={controls.sheetShown} aria-label={t().scenarios}>
      <ScenarioList
          {catalogue}
          {run}
          index={session.index}
          progressOf={(id: string) => lessons.progressOf(id)}
          onscenario={page.openScenario}
          onrun={page.openRun}
          onexercise={(exerciseId: string) => {
            controls.overlay = { kind: 'exercise', exerciseId };
          }}
          onimport={page.importFile}
          onexport={page.exportRun}
          ondelete={page.askDelete}
          onhide={() => {
            if (controls.sheetShown) controls.sheetShown = false;
            else controls.listShown = false;
          }}
        />
    </nav>
  {/if}
  <section class="middle" aria-label={t().stage}>
    <div
      class="stage"
      style:height={stageHeight}
      data-testid="stage"
      {@attach observeSize(resized)}
    >
      {#if moment !== null && run !== null}
        <MainView
          {page}
          {run}
          {moment}
          {width}
          {height}
          phone={smallStage}
          onshown={(next: typeof shown) => {
            shown = next;
          }}
        />
      {:else}
        <p class="loading" role="status">{t().openingTheCluster}</p>
      {/if}
    </div>
    <ActionBar {page} {run} {phone} />
  </section>
  <aside aria-label={t().whyAndMore}>
    {#if session.told.current !== null && run !== null}
      <SidePanel {page} {run} moment={session.told.current} />
    {/if}
  </aside>
</main>
{#if controls.tour !== null}
  <Tour {controls} />
{/if}
<footer aria-label={t().timeline} bind:clientWidth={footWidth}>
  {#if run !== null && session.overview !== null}
    <TimelineFooter
      {page}
      {run}
      overview={session.overview}
      width={footWidth}
      {phone}
      {label}
      {shown}
      ahead={hasClock && !phone ? ahead : undefined}
    />
  {/if}
</footer>
{#if phone && run !== null}
  <PhoneFooter {page} stays={inSpaceTime} />
{/if}

<style>
  main {
    flex: 1;
    min-height: 0;
    display: grid;
    grid-template-columns: 240px 1fr 336px;
  }
  main.without-list {
    grid-template-columns: 1fr 336px;
  }
  nav {
    background: var(--surface);
    border-right: 1px solid var(--line);
    overflow-y: auto;
    min-height: 0;
  }
  .without-list nav {
    display: none;
  }
  /* What changes in one part of the page is laid out and painted there alone. */
  nav,
  aside,
  footer,
  .stage {
    contain: layout paint;
  }
  /* Opaque layers for what changes with every frame: list, bar and strip are then not gone through again. */
  @media screen and (width >= 1024px) {
    .stage {
      background: var(--bg);
    }
    aside,
    footer,
    .stage {
      will-change: transform;
    }
  }
  .middle {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  .stage {
    flex: 1;
    min-height: 0;
    overflow: hidden;
  }
  .loading {
    padding: 40px;
    color: var(--ink2);
  }
  aside {
    display: flex;
    flex-direction: column;
    min-height: 0;
    border-left: 1px solid var(--line);
    background: var(--surface);
  }
  footer {
    position: relative;
    height: 180px;
    background: var(--surface);
    border-top: 1px solid var(--line);
  }
  @media (width < 1264px) {
    main,
    main.without-list {
      grid-template-columns: 1fr 336px;
    }
    nav,
    .without-list nav {
      display: none;
    }
  }
  /* The phone: stage, sentence, timeline, the rest, and the transport under the thumb. */
  @media (width < 1024px) {
    nav,
    aside,
    footer {
      contain: none;
    }
    main,
    .middle {
      display: contents;
    }
    .stage {
      order: 1;
      flex: none;
    }
    footer {
      order: 3;
      height: auto;
      border-top: 0;
    }
    aside {
      order: 4;
      border-left: 0;
      border-top: 1px solid var(--line);
    }
  }
  /* A tablet: why and what one can do stand side by side. */
  @media (700px <= width < 1024px) {
    .stage,
    footer {
      flex: 0 0 100%;
    }
    aside {
      flex: 1 1 0;
      border-right: 1px solid var(--line);
    }
  }
  @media (width < 1264px) {
    nav.sheet,
    .without-list nav.sheet {
      display: block;
      position: fixed;
      inset: var(--bar-height) 0 0;
      z-index: 5;
      max-width: 360px;
    }
  }
</style>
