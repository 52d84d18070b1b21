<script lang="ts">
  import { shell as t } from './messages/shell';
  import { common } from '../ui/messages/common';
  import { milliseconds } from '../../i18n/words';
  import { stageColumns } from '../features/stage/layout/columns';
  import { phoneStageHeight } from '../features/stage/layout/layout';
  import TimelineFooter from './TimelineFooter.svelte';
  import MainView from './MainView.svelte';
  import ActionBar from './ActionBar.svelte';
  import { observeSize } from '../ui/observe-size';
  import PhoneFooter from './PhoneFooter.svelte';
  import { getRunContext } from '../run/context';
  import { getUiContext } from '../ui/context';
  import type { ActiveExercise } from '../features/lesson/active-exercise.svelte';
  import type { LessonProgress } from '../features/library/progress.svelte';
  import type { Onboarding } from '../features/tour/onboarding.svelte';
  import { firstFrameSettled, tools } from './chunks';
  import type { Layout } from './layout.svelte';

  interface Props {
    readonly layout: Layout;
    readonly onboarding: Onboarding;
    readonly progress: LessonProgress;
    readonly exercise: ActiveExercise;
  }
  const { layout, onboarding, progress, exercise }: Props = $props();
  const context = getRunContext();
  const { session, runs, view } = context;
  const { dialogs } = getUiContext();
  const { run, moment, catalogue } = $derived(session);
  const inSpaceTime = $derived(view.current === 'space-time');
  /** The frames that the space-time view shows. */
  let shown = $state.raw<{ readonly from: number; readonly to: number } | null>(null);
  let width = $state(704);
  let height = $state(390);
  let footWidth = $state(1280);
  const phone = $derived(footWidth < 1024);
  /** An upright tablet uses the phone's flow, but has space for the full stage. */
  const tablet = $derived(phone && footWidth >= 700);
  const smallStage = $derived(phone && !tablet);
  /** The height of the stage on a tablet, in px. */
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

  const drawn = $derived(firstFrameSettled(context));

  function loadTools(): void {
    if (drawn) tools.load();
  }

  /** The number of visible offsets follows the size of the stage. */
  function resized(size: { readonly width: number; readonly height: number }): void {
    ({ width, height } = size);
    const room = { width, height, phone: smallStage };
    void session.fit((brokers) => stageColumns({ ...room, brokers }));
  }
</script>

{#snippet ahead()}
  {#if tools.module !== null}
    <tools.module.UpcomingBar />
  {/if}
{/snippet}

<main {@attach loadTools} class:without-list={!layout.listShown}>
  {#if catalogue !== null}
    <nav class:sheet={layout.sheetShown} aria-label={t().scenarios}>
      {#if tools.module !== null}
        <tools.module.ScenarioList
          {catalogue}
          {run}
          index={session.index}
          progressOf={(id: string) => progress.progressOf(id)}
          onscenario={runs.openScenario}
          onrun={runs.openRun}
          onexercise={(exerciseId: string) => {
            dialogs.open({ kind: 'exercise', exerciseId });
          }}
          onimport={runs.importFile}
          onexport={runs.exportRun}
          ondelete={(runId: string) => {
            dialogs.open({ kind: 'confirm-delete', runId });
          }}
          onhide={() => {
            if (layout.sheetShown) layout.sheetShown = false;
            else layout.listShown = false;
          }}
        />
      {/if}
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
    <ActionBar {onboarding} />
  </section>
  <aside aria-label={t().whyAndMore}>
    {#if tools.failed}
      <p role="alert">{common().chunkLoadFailed}</p>
    {:else if tools.module !== null && session.throttled.current !== null && run !== null}
      <tools.module.SidePanel {layout} {exercise} {run} moment={session.throttled.current} />
    {/if}
  </aside>
</main>
{#if onboarding.tourStep !== null && tools.module !== null}
  <tools.module.Tour {onboarding} />
{/if}
<footer aria-label={t().timeline} bind:clientWidth={footWidth}>
  {#if run !== null && session.overview !== null}
    <TimelineFooter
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
  <PhoneFooter {layout} stays={inSpaceTime} />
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
  /* A change in one part does not lay out or repaint the others. */
  nav,
  aside,
  footer,
  .stage {
    contain: layout paint;
  }
  /* The parts that change with every frame get opaque layers, so that the rest is not repainted. */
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
  /* On a tablet, the side panel and the action bar share a row. */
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
