<script lang="ts">
  import { untrack, type Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { innerHeight as screenHeight } from 'svelte/reactivity/window';
  import { showsScoreboard } from '#core/scoreboard-of';
  import { Caption, RunTimeline } from '../drawing';
  import { stageColumns, phoneRowsHeight, phoneStageHeight } from '../drawing/layout';
  import { editing } from '../features/editor/editing.svelte';
  import editorMenu from '#texts/editor-menu';
  import type { ActiveExercise } from '../run/active-exercise.svelte';
  import ExerciseTask from '../features/lesson/ExerciseTask.svelte';
  import { LessonEnding } from '../features/lesson/lesson-ending.svelte';
  import type { LessonProgress } from '../features/learn/progress.svelte';
  import LessonConclusion from '../features/lesson/LessonConclusion.svelte';
  import InvitationText from '../features/lesson/InvitationText.svelte';
  import PlayedVerdict from '../features/lesson/PlayedVerdict.svelte';
  import Prediction from '../features/lesson/Prediction.svelte';
  import { isLiveSandbox } from '../features/sandbox/new-sandbox';
  import type { TourState } from '../features/tour/tour-state.svelte';
  import { getRunContext } from '../run/context';
  import { shownFrame } from '../run/motion';
  import { pageTools } from '../run/page-tool';
  import ChunkOutlet from '../ui/ChunkOutlet.svelte';
  import { getUiContext } from '../ui/context';
  import { keepFocus } from '../ui/keep-focus';
  import { observeSize } from '../ui/observe-size';
  import SegmentedSwitch from '../ui/SegmentedSwitch.svelte';
  import { inspectorPanel, lessonEditor, prefetched, investigate, tryPanel } from './chunks';
  import type { Inspector } from './inspector.svelte';
  import MainDiagram from './MainDiagram.svelte';
  import t from '#texts/shell';
  import { labelEarlierRun } from './label-earlier-run';
  import { stackedLayout } from './stacked-layout';
  import LegendButton from '../ui/LegendButton.svelte';

  interface Props {
    readonly inspector: Inspector;
    readonly tour: TourState;
    readonly exercise: ActiveExercise;
    readonly progress: LessonProgress;
    /** A phone has them in its top bar. */
    readonly hasGoals: boolean;
  }
  const { inspector, tour, exercise, progress, hasGoals }: Props = $props();
  const context = getRunContext();
  const { dialogs, toast } = getUiContext();
  const { session, player, diagram, detail, prompts } = context;
  const { debriefing, commands, story } = context;
  const { run, moment } = $derived(session);

  /** Phones and upright tablets stack the parts. Only phones need the narrow stage. */
  const stacked = new MediaQuery('width < 1024px');
  const low = new MediaQuery('height < 560px');
  const phone = new MediaQuery('width < 700px');
  /** The height of the stage on a tablet, and of the space-time view wherever the parts are stacked, in px. */
  const STACKED_STAGE_HEIGHT = 460;

  /** The least room for a stage beside the caption, for a chart between the stage and a panel, and for a whole chart, in px. */
  const SIDEWAYS_WIDTH = 560;
  const THREE_COLUMNS_WIDTH = 1_240;
  const CHART_HEIGHT = 688;

  let mainWidth = $state(innerWidth);
  const isSideways = $derived(stacked.current && low.current && mainWidth >= SIDEWAYS_WIDTH);
  const isPhone = $derived(phone.current && !isSideways);
  const inSpaceTime = $derived(diagram.current === 'space-time');
  /** The frames that the space-time view shows. */
  let shown = $state.raw<{ readonly from: number; readonly to: number } | null>(null);
  let below = $state<HTMLElement>();
  let width = $state(704);
  let height = $state(390);

  const task = $derived(exercise.task);
  // These properties stay the same for as long as the component lives.
  // svelte-ignore state_referenced_locally
  const ending = new LessonEnding(context, exercise, (exerciseId) => {
    dialogs.open({ kind: 'exercise', exerciseId });
  });
  const isSolutionStored = $derived(
    progress.hasSolvedChallenge(run?.scenarioId ?? '') && exercise.unstoredSolutions === 0,
  );
  const isPredicting = $derived(prompts.current !== null);
  const hasPrompt = $derived(isPredicting || task !== null || ending.part !== null);
  const isLive = $derived(run !== null && isLiveSandbox(run));
  const inSandbox = $derived(run?.isOwn === true && run.scenarioId === null);
  const tryIt = $derived(run?.tryIt ?? null);
  const hasControls = $derived(
    tryIt === null &&
      (ending.part === null ? run?.isOwn === true || task !== null : ending.part === 'challenge'),
  );
  const invitation = $derived(
    hasPrompt || inSpaceTime || player.playing || player.dragging
      ? undefined
      : run?.invitations.find(({ frame }) => frame === session.restsAt),
  );
  const stillInvites = $derived(
    run?.invitations.some(({ frame }) => frame >= session.index) === true,
  );
  const parts = $derived(investigate.module);
  const awaitedLabel = $derived(story.awaited?.label);
  const hasFrame = $derived(moment !== null);

  /** The editor shares its place with the inspector, which covers it while it is open. */
  const editedLesson = $derived(editing.lessonOf(run));
  const hasSidePanel = $derived(inspector.isOpen || editedLesson !== null);

  let mainHeight = $state(0);
  let topHeight = $state(0);
  let timelineHeight = $state(0);
  const brokers = $derived(run?.config.brokers.length ?? 3);
  const hasPhoneStage = $derived(phone.current && !inSpaceTime);
  /** A chart, a task, a takeaway or a panel needs more of a phone than the brokers would leave. */
  const needsRoom = $derived(
    tryIt !== null ||
      task !== null ||
      ending.part !== null ||
      debriefing.shown !== null ||
      hasSidePanel,
  );
  /** A caption's code, and a verdict, take this much of the screen before the brokers get their half, in px. */
  const TAKEN = { code: 200, verdict: 220 };
  /** The stage makes room when the guess is made, so that it keeps still when the answer arrives. */
  const hasGuess = $derived(
    ending.part === null && (prompts.current === 'guess' || prompts.judged !== null),
  );
  const hasCode = $derived(run?.steps[0]?.code !== undefined);
  const hasLoss = $derived(
    run?.isOwn === false &&
      session.overview?.marks.some(({ mark }) => mark === 'lost' || mark === 'truncated') === true,
  );
  const taken = $derived((hasCode ? TAKEN.code : 0) + (hasGuess ? TAKEN.verdict : 0));
  const rows = $derived(
    hasPhoneStage && !needsRoom ? phoneRowsHeight(brokers, (screenHeight.current ?? 0) - taken) : 0,
  );
  /** What the buttons of MiniKafka's calls add to a phone's stage, in px. */
  const CALLS_HEIGHT = 120;
  const hasCalls = $derived(hasControls && run?.capabilities.network === false && rows === 0);
  const { scale, stageHeight, pinned } = $derived(
    stackedLayout({
      height: mainHeight - topHeight,
      stage: hasPhoneStage
        ? phoneStageHeight(brokers, detail.internals, run, rows) + (hasCalls ? CALLS_HEIGHT : 0)
        : STACKED_STAGE_HEIGHT,
      rows,
      timeline: timelineHeight,
      isLive,
      hasSlider: tryIt !== null,
      hasVerdict: hasGuess,
      hasLongCaption: hasLoss || (hasCode && run?.isOwn === false),
    }),
  );
  /** The timeline may cover the sandbox's scoreboard, but it makes way for any text that is there to be read. */
  const pinsTimeline = $derived(run?.isOwn === true && !hasPrompt && debriefing.shown === null);

  /** A timeline that the inspector hides keeps its share, so that the stage keeps its size. */
  function timelineResized(size: { readonly height: number }): void {
    if (size.height > 0) timelineHeight = size.height;
  }

  /** Beside a chart and a panel, the stage has no free corner. */
  const isNarrowed = $derived(tryIt !== null && hasSidePanel && !inSpaceTime);

  const asksQuestions = $derived(ending.part !== 'challenge');

  // The inspector would cover an editor that has just opened.
  $effect(() => {
    if (editedLesson !== null) untrack(inspector.close);
  });
  $effect(() => {
    if (run !== null) labelEarlierRun(run, toast);
  });
  $effect(debriefing.follow);
  $effect(() => {
    if (!hasFrame) return;
    for (const chunk of prefetched) chunk.load();
    // A failure is shown when a click needs that code.
    untrack(() => void session.request({ type: 'prefetch' }).catch(() => undefined));
  });
  $effect(() => (asksQuestions ? prompts.showQuestions() : undefined));
  // Where the inspector is a sheet, it would hide a question, the takeaway, a challenge's task and each verdict.
  $effect(() => {
    const isAsking = ending.part !== null || prompts.current === 'question' || tryIt !== null;
    const hasNews = run?.isOwn === false || commands.isSettling;
    if (stacked.current && isAsking && hasNews) untrack(inspector.close);
  });
  $effect(ending.resetWhenLeft);

  function scrollToTop(node: HTMLElement): void {
    // Each of these brings a new text, which is read from its top.
    prompts.current;
    prompts.judged;
    ending.isSolved;
    awaitedLabel;
    hasSidePanel;
    node.scrollTop = 0;
  }

  /** The sandbox begins with its goals above the stage, and a lesson with its caption. */
  const startsAtTop = $derived(isLive && !phone.current);

  /** Tab leads on from this part, instead of through the top bar and the stage. */
  function startTabbing(part: HTMLElement): void {
    if (document.activeElement?.matches('body, header a, .top, .caption') === true)
      part.focus({ preventScroll: true });
  }

  /** The number of visible offsets follows the size of the stage. */
  function resized(size: { readonly width: number; readonly height: number }): void {
    ({ width, height } = size);
    const room = { width, height, phone: isPhone, scale: isPhone ? scale : undefined };
    void session.fit((brokers) => stageColumns({ ...room, brokers }));
  }
</script>

{#snippet prompt(context: Snippet)}
  {#if run !== null}
    {#if isPredicting}
      <Prediction {run} />
    {:else if ending.part !== null}
      <LessonConclusion {ending} {isSolutionStored} />
    {:else if task !== null}
      <ExerciseTask
        exercise={task}
        {context}
        onstop={() => {
          // The learner's own run stays with its exercise.
          if (task.solvedBy !== null || run.isOwn) location.hash = '#/chapter';
          exercise.stop();
        }}
      />
    {/if}
  {/if}
{/snippet}

{#snippet verdict()}
  {#if run !== null}<PlayedVerdict {run} isHidden={ending.part !== null} />{/if}
{/snippet}

{#snippet invitationText()}
  {#if invitation !== undefined}<InvitationText {invitation} />{/if}
{/snippet}

{#snippet scoreboard()}
  {const frame = $derived(moment && shownFrame(moment))}
  {#if parts !== null && frame !== null && showsScoreboard(frame.view)}<parts.Scoreboard
      {frame}
    />{/if}
{/snippet}

{#snippet viewSwitch()}
  <div class={['switch', { 'space-time': inSpaceTime }]}>
    <!-- The sandbox has enough buttons, so its legend is only in the menu. -->
    {#if !inSpaceTime && !inSandbox && (!stacked.current || debriefing.shown !== null)}<LegendButton
      />{/if}
    {#if inSandbox && !inSpaceTime}
      <button
        type="button"
        onclick={() => {
          inspector.enter('logs');
        }}
      >
        {t().logs}
      </button>
    {/if}
    {#if inSpaceTime}
      <SegmentedSwitch
        label={t().view}
        options={[
          { value: 'stage', name: t().stage },
          { value: 'space-time', name: t().spaceTime },
        ]}
        bind:value={diagram.current}
      />
    {:else if moment?.frame.cluster === undefined || detail.level === 'internals'}
      <button
        type="button"
        aria-pressed={detail.level === 'internals'}
        onclick={() => (detail.level = detail.level === 'basic' ? 'internals' : 'basic')}
      >
        <span aria-hidden="true">{detail.level === 'internals' ? '✓' : '+'}</span>
        {t().internalsLevel}
      </button>
    {/if}
  </div>
{/snippet}

{#snippet branchNotice()}
  {#if ending.part === null && parts !== null}<parts.BranchNotice />{/if}
{/snippet}

{#snippet captionNotice()}
  {#if !stacked.current}{@render branchNotice()}{/if}
  {#if isPhone && inSandbox && run?.isEphemeral === true}<p class="invitation">
      {t().tapToAct}
    </p>{/if}
{/snippet}

{#snippet ahead()}
  {#if parts !== null}<parts.UpcomingBar />{/if}
{/snippet}

<main
  class={{
    inspecting: hasSidePanel,
    sideways: isSideways,
    crowded: hasSidePanel && mainWidth < THREE_COLUMNS_WIDTH,
    pinning: pinsTimeline && !hasSidePanel,
    exercising: task !== null || hasCode || ending.part !== null,
    prompting: run?.isOwn === false && run.questions.length + run.invitations.length > 0,
    asking: prompts.current === 'question',
    judging: prompts.judged !== null,
    debriefing: debriefing.shown !== null,
  }}
  {@attach observeSize((size) => ({ width: mainWidth, height: mainHeight } = size))}
>
  <div
    class="top"
    tabindex="-1"
    {@attach startsAtTop && startTabbing}
    {@attach observeSize((size) => (topHeight = size.height))}
  >
    {#each pageTools() as { StageNotice }, index (index)}<StageNotice />{/each}
    {#if run !== null && hasGoals && !phone.current}
      <div class="goals">
        {#if parts !== null}
          <parts.GoalBar
            {run}
            met={progress.metGoals}
            children={stacked.current ? undefined : scoreboard}
          />
        {/if}
      </div>
    {/if}
    {#if run !== null && inSandbox && parts !== null}<parts.FullNotice {run} />{/if}
  </div>
  <section class="picture" aria-label={t().stage} style:--stacked-height="{stageHeight}px">
    <div class="stage" data-testid="stage" {@attach observeSize(resized)}>
      {#if moment !== null && run !== null}
        <MainDiagram
          {run}
          {moment}
          {width}
          {height}
          phone={isPhone}
          scale={isPhone ? scale : undefined}
          controls={hasControls ? (stacked.current ? 'large' : 'usual') : 'none'}
          {invitation}
          isOverview={ending.part !== null && !run.isOwn}
          onshown={(next: typeof shown) => {
            shown = next;
          }}
        />
      {:else}
        <p class="loading" role="status">{t().openingTheCluster}</p>
      {/if}
    </div>
    {#if !stacked.current && !isNarrowed}{@render viewSwitch()}{/if}
  </section>
  <div
    class="below"
    bind:this={below}
    {@attach scrollToTop}
    style:--pinned="{pinned}px"
    style:--timeline-height="{timelineHeight}px"
  >
    <div class="above-fold">
      {#if tryIt !== null}
        <div class="try">
          <ChunkOutlet chunk={tryPanel}>
            {#snippet children({ default: TryPanel })}<TryPanel
                {tryIt}
                takesFocus={!hasSidePanel}
                isCompact={stacked.current || mainHeight < CHART_HEIGHT}
              />{/snippet}
          </ChunkOutlet>
        </div>
      {/if}
      <!-- The focus stays here when a debrief closes. -->
      <div class="caption" tabindex="-1" {@attach keepFocus} {@attach !startsAtTop && startTabbing}>
        {#if debriefing.shown !== null && parts !== null}
          {const shown = $derived(debriefing.shown)}
          {#key shown}<parts.DebriefPanel {shown} />{/key}
        {:else}
          <Caption
            {isLive}
            hasLegend={(stacked.current || isNarrowed) && !inSpaceTime && !inSandbox}
            hasPlay={stacked.current && (hasSidePanel || (isLive && pinned === 0))}
            showsLosses={!isLive && tryIt === null && ending.part !== 'challenge' && !stillInvites}
            showsInvariants={ending.part !== 'challenge'}
            prompt={hasPrompt ? prompt : undefined}
            notice={captionNotice}
            banner={verdict}
            invitation={invitation && invitationText}
            back={ending.back}
            next={ending.next}
            collapsed={hasSidePanel}
            onstep={() => below?.scrollTo(0, 0)}
            oninspect={inspector.enter}
          />
        {/if}
      </div>
      {#if stacked.current}
        {#if inSandbox}<div class="sandbox">{@render scoreboard()}</div>{/if}
        <div class="notice">{@render branchNotice()}</div>{/if}
      <section
        class="timeline"
        aria-label={t().timeline}
        data-testid="timeline-area"
        {@attach observeSize(timelineResized)}
      >
        <RunTimeline
          editsFaults
          detailed={detail.level === 'internals'}
          phone={stacked.current}
          shown={inSpaceTime ? shown : null}
          ahead={run?.commandTypes.includes('runUntil') === true ? ahead : undefined}
        />
      </section>
    </div>
    {#if stacked.current}{@render viewSwitch()}{/if}
  </div>
  {#if editedLesson !== null}
    {#key editedLesson}
      <section
        class="inspector editor"
        aria-label={editorMenu().editLesson}
        data-testid="editor"
        hidden={inspector.isOpen}
      >
        <ChunkOutlet chunk={lessonEditor}>
          {#snippet children({ default: EditorPanel })}
            <EditorPanel lessonId={editedLesson} isShown={!inspector.isOpen} />
          {/snippet}
        </ChunkOutlet>
      </section>
    {/key}
  {/if}
  {#if inspector.isOpen}
    <section class="inspector" aria-label={t().inspector} data-testid="inspector">
      <ChunkOutlet chunk={inspectorPanel}>
        {#snippet children({ default: InspectorPanel })}
          {#if moment !== null && run !== null}<InspectorPanel {inspector} {run} {moment} />{/if}
        {/snippet}
      </ChunkOutlet>
    </section>
  {/if}
</main>
{#if hasFrame && parts !== null}
  <parts.ActionMenu />
  {#if tour.step !== null}
    <parts.Tour {tour} showsCluster={session.moment?.frame.cluster !== undefined} />
  {/if}
{/if}

<style>
  main {
    flex: 1;
    min-height: 0;
    display: grid;
  }
  .top {
    outline: none;
  }
  .picture {
    position: relative;
    display: grid;
    grid-template: minmax(0, 1fr) / 100%;
  }
  .stage {
    contain: strict;
    background: var(--stage);
  }
  .try {
    display: grid;
    grid-template-columns: 100%;
    padding: 6px 14px;
    background: var(--page);
  }
  .crowded .try {
    display: none;
  }
  .invitation {
    color: var(--accent);
    font-size: var(--text-s);
    font-weight: 600;
  }

  .loading {
    padding: var(--space-6);
    color: var(--ink2);
  }
  .goals {
    /* The stage does not move when the goals arrive. */
    min-height: calc(var(--row-height) + 13px);
    padding: 6px var(--space-5);
    background: var(--page);
    border-bottom: 1px solid var(--line);
  }
  .switch {
    display: flex;
    gap: 6px;
  }
  .caption {
    display: grid;
    grid-template: 100% / 100%;
    outline: none;
  }
  .timeline {
    position: relative;
    min-width: 0;
    background: var(--page);
    border-top: 1px solid var(--line);
  }
  .inspector {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
    background: var(--page);
  }

  @media (width >= 1024px) {
    main {
      --caption-height: clamp(120px, 1360px - 100vw, 148px);
      /* The stage cannot fill an upright monitor, where the caption would be far below it. */
      max-height: max(900px, 70vw);
      grid-template:
        'top top top' auto
        'picture try inspector' minmax(240px, 1fr)
        'caption caption inspector' var(--caption-height)
        'timeline timeline timeline' auto
        / minmax(0, 1fr) auto auto;
    }
    /* A verdict stands above a step's text, and an invitation above its buttons. */
    main.prompting {
      --caption-height: clamp(136px, 1400px - 100vw, 160px);
    }
    /* A narrower caption needs more lines, and so do code, an exercise and the end of a lesson. */
    main.inspecting,
    main.exercising {
      --caption-height: 148px;
    }
    /* No choice and no verdict is clipped. */
    main.asking,
    main.judging {
      grid-template-rows: auto minmax(240px, 1fr) minmax(var(--caption-height), auto) auto;
    }
    /* An unfolded debrief takes what the stage can spare, so that no cause is out of sight. */
    main.debriefing {
      --caption-height: auto;
    }
    .debriefing .caption {
      grid-template-rows: minmax(0, 1fr);
      min-height: 148px;
      max-height: max(148px, 100vh - 460px);
    }
    .top {
      grid-area: top;
    }
    .picture {
      grid-area: picture;
    }
    .try {
      grid-area: try;
      width: clamp(400px, 35vw, 720px);
      margin: var(--space-3) var(--space-4) var(--space-3) var(--space-1);
      padding: 14px 18px;
      overflow-y: auto;
      border: 1px solid var(--socket);
      border-radius: var(--radius-l);
      contain: strict;
      will-change: transform;
    }
    .inspecting .try {
      width: 380px;
    }
    .below,
    .above-fold {
      display: contents;
    }
    .caption {
      grid-area: caption;
    }
    .timeline {
      grid-area: timeline;
    }
    .inspector {
      grid-area: inspector;
      width: 372px;
      border-left: 1px solid var(--line);
    }
    .switch {
      position: absolute;
      right: 16px;
      bottom: 12px;
    }
    /* The diagram fills that corner, but its toolbar has room. */
    .switch.space-time {
      inset: 3px auto auto 240px;
    }
    /* The parts that change with every frame get opaque layers, so that the rest is not repainted. */
    .caption,
    .inspector {
      contain: layout paint;
    }
    .stage,
    .caption,
    .timeline,
    .inspector {
      will-change: transform;
    }
  }

  /* The stage stays in place, and what is below it scrolls. The inspector is a sheet above the caption's buttons. */
  @media (width < 1024px) {
    main {
      grid-template: auto auto minmax(0, 1fr) / 100%;
    }
    .picture {
      /* A stage that would leave no room for the caption or the sheet scrolls. */
      grid-template-rows: var(--stacked-height);
      max-height: calc(100dvh - 160px);
      overflow-y: auto;
    }
    /* The stage keeps its size through a question, whose choices can cover the controller. */
    .asking .picture {
      max-height: calc(100dvh - 276px);
    }
    .inspecting .picture {
      max-height: max(100dvh - 400px, 200px);
    }
    /* A panel that shows what the stage does takes most of its room. */
    .inspecting:has(:global([data-replaces-stage])) .picture {
      max-height: 130px;
    }
    .below {
      position: relative;
      display: flex;
      flex-direction: column;
      overflow-y: auto;
      background: var(--page);
      /* Keeps a focused answer clear of the caption's buttons. */
      scroll-padding-bottom: calc(60px + var(--covered, 0px));
    }
    .below:has(:global(.alert)) {
      scroll-padding-bottom: calc(114px + var(--covered, 0px));
    }
    .above-fold {
      flex: none;
      display: flex;
      flex-direction: column;
      min-height: calc(100% + var(--timeline-height) - var(--pinned));
    }
    /* The caption takes the room that the timeline leaves, so its buttons keep their place. */
    .caption {
      flex: 1 0 auto;
      grid-template-rows: auto;
    }
    .goals {
      min-height: calc(var(--row-height) + 5px);
      padding: 2px var(--space-2);
    }
    .sandbox {
      padding: 6px 14px;
      border-top: 1px solid var(--line);
    }
    .switch {
      align-self: flex-end;
      padding: 6px 14px;
    }
    .inspector {
      grid-row: 3;
      border-top: 1px solid var(--socket);
      border-radius: var(--radius-l) var(--radius-l) 0 0;
      box-shadow: 0 -4px 14px rgb(10 16 24 / 14%);
    }
    .inspecting .below {
      grid-row: 4;
    }
    .inspecting .above-fold {
      min-height: 0;
    }
    /* The editor has its own buttons for the playhead. */
    main:has(.editor:not([hidden])) .below,
    .inspecting :is(.goals, .sandbox, .notice, .timeline, .switch) {
      display: none;
    }
  }
  @media (width < 1024px) {
    .pinning .below {
      --covered: calc(var(--pinned) + 1px);
    }
    /* The browser cannot scroll to a list in the part that a pinned timeline keeps below the screen. */
    .pinning .timeline:not(:has(:global(select:focus))) {
      position: sticky;
      bottom: calc(var(--pinned) - var(--timeline-height));
    }
  }
  /* In a low window, such as a phone on its side, the stage stands beside the rest. */
  main.sideways {
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 1fr) max(290px, 40%);
  }
  .sideways .top {
    grid-column: 1 / -1;
  }
  main.sideways .picture {
    grid-row: 2 / 4;
    grid-template-rows: 100%;
    max-height: none;
    overflow: hidden;
    border-right: 1px solid var(--line);
  }
  .sideways .inspector {
    grid-row: 2;
  }
  .sideways.inspecting .below {
    grid-row: 3;
  }
  /* A window that is narrow too, such as one at 400 % zoom, scrolls as a whole. */
  @media (width < 1024px) and (height < 560px) {
    main:not(.sideways) {
      display: block;
      overflow-y: auto;
    }
    main:not(.sideways) .picture {
      max-height: none;
    }
  }
</style>
