<script lang="ts">
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import Download from '@lucide/svelte/icons/download';
  import Monitor from '@lucide/svelte/icons/monitor';
  import Share from '@lucide/svelte/icons/share';
  import Undo2 from '@lucide/svelte/icons/undo-2';
  import { MediaQuery } from 'svelte/reactivity';
  import { innerWidth } from 'svelte/reactivity/window';
  import { COURSE } from '#content/course/order';
  import { basicsOf } from '#models/basics';
  import type { LessonProgress } from '../features/learn/progress.svelte';
  import { shareRun } from '../features/share/share';
  import { getRunContext } from '../run/context';
  import { pageTools } from '../run/page-tool';
  import { getUiContext } from '../ui/context';
  import { contentTitle, sectionOf } from '../ui/routes/content-pages';
  import { formatContentRoute } from '../ui/routes/content-route';
  import { openExport } from './actions';
  import type { PresentationMode } from '#present/mode.svelte.ts';
  import t from '#texts/shell';
  import Bar from './Bar.svelte';
  import { investigate } from './chunks';
  import type { Inspector } from './inspector.svelte';
  import MoreMenu from './MoreMenu.svelte';
  import type { Router } from './router.svelte';

  interface Props {
    readonly router: Router;
    readonly presentation: PresentationMode;
    readonly progress: LessonProgress;
    readonly inspector: Inspector;
    readonly hasGoals?: boolean;
    readonly ontour: () => void;
  }
  const { router, presentation, progress, inspector, hasGoals = false, ontour }: Props = $props();
  const context = getRunContext();
  const ui = getUiContext();
  const { run } = $derived(context.session);
  const page = $derived(router.content?.page ?? null);
  const stacked = new MediaQuery('width < 1024px');
  const showsRun = $derived(page === null);
  const inSandbox = $derived(showsRun && run?.scenarioId === null);
  /** In a narrower window, the sandbox's own buttons leave no room for Share and Present. In px. */
  const ALL_BUTTONS_WIDTH = 1_200;
  const foldsActions = $derived(
    (innerWidth.current ?? 0) < (inSandbox && !stacked.current ? ALL_BUTTONS_WIDTH : 700),
  );
  const phone = new MediaQuery('width < 700px');
  /** A phone has no line to spare for them, so they take the title's place. */
  const showsGoals = $derived(hasGoals && phone.current && investigate.module !== null);
  const section = $derived(page === null ? (inSandbox ? 'sandbox' : 'library') : sectionOf(page));
  /** Its rules are not Kafka's, so its name stays in view on any screen. */
  const isTeachingModel = $derived(run?.modelId === 'minikafka');
  const title = $derived.by(() => {
    if (run === null) return '';
    if (run.scenarioNumber === null) return run.title;
    const isLesson = COURSE.some((id) => id === run.scenarioId);
    const number = isTeachingModel ? `${run.modelTitle} ${run.scenarioNumber}` : run.scenarioNumber;
    return `${isLesson ? t().lessonNumber(number) : number} · ${run.title}`;
  });
  /** A sandbox's title has its model's name, so only the version is added to it. */
  const model = $derived.by(() => {
    if (run === null || title.startsWith(run.modelTitle)) return '';
    const { name } = basicsOf(run.modelId);
    return inSandbox && title.includes(name)
      ? run.modelTitle.replace(name, '').trim()
      : run.modelTitle;
  });
  /** A page links back to the open run, or to the tool from which it was opened. */
  const back = $derived.by(() => {
    const { content, runHash } = router;
    if (content === null || content.page === 'home') return null;
    const [origin] = pageTools().flatMap(({ originOf }) => originOf?.(content) ?? []);
    if (origin === undefined) return runHash === null ? null : { href: runHash, title };
    return { href: formatContentRoute(origin), title: contentTitle(origin.page) };
  });

  const exporting = $derived({
    name: t().export,
    perform: openExport.bind(null, context, ui, undefined),
  });
  const runActions = $derived([
    { name: t().share, Icon: Share, perform: () => void shareRun(context, ui) },
    {
      name: t().present,
      Icon: Monitor,
      perform: () => {
        presentation.start();
      },
    },
  ]);
</script>

{#snippet runButtons()}
  {#if inSandbox && run?.isOwn === true && investigate.module !== null}
    <investigate.module.RunButtons {run} />
  {/if}
{/snippet}

<Bar home="#/" current={section} folds={showsRun}>
  <div class={['place', { 'visually-hidden': showsGoals }]}>
    {#if showsRun}
      <h1 class="title" data-testid="title" {title}>{title}</h1>
      <span
        class={['model fine', { badge: isTeachingModel && model !== '' }]}
        data-testid="run-model"
      >
        {model}
      </span>
    {:else if back !== null}
      <a class="title" href={back.href}>
        <ChevronLeft />
        {t().backTo(back.title)}
      </a>
    {/if}
  </div>
  {#if showsGoals && run !== null && investigate.module !== null}
    <investigate.module.GoalBar {run} met={progress.metGoals} isInTopBar />
  {/if}
  <div class="inline buttons">
    {#if showsRun && run?.isOwn === true}
      {const name = $derived(run.undo === null ? t().undo : t().undoCommand(run.undo))}
      <button
        type="button"
        class="quiet"
        aria-label={name}
        aria-disabled={run.undo === null}
        aria-keyshortcuts="Control+Z"
        title={name}
        onclick={() => {
          if (run.undo !== null) context.commands.undoOrRedo('undo');
        }}
      >
        <Undo2 />
        <span class="word">{t().undo}</span>
      </button>
      {#if !stacked.current}{@render runButtons()}{/if}
    {/if}
    {#if showsRun && !inSandbox}
      <button
        type="button"
        class="quiet run-action"
        aria-label={exporting.name}
        title={exporting.name}
        onclick={exporting.perform}
      >
        <Download />
      </button>
    {/if}
    {#if showsRun && !foldsActions}
      {#each runActions as { name, Icon, perform }, index (index)}
        <button
          type="button"
          class="quiet run-action"
          aria-label={name}
          title={name}
          onclick={perform}
        >
          <Icon /><span class="word">{name}</span>
        </button>
      {/each}
    {/if}
  </div>
  {#snippet menu()}
    <MoreMenu
      {showsRun}
      {inSandbox}
      {exporting}
      runActions={foldsActions ? runActions : []}
      {ontour}
      onlogs={() => {
        inspector.enter('logs');
      }}
      first={stacked.current ? runButtons : undefined}
    />
  {/snippet}
</Bar>

<style>
  .place {
    flex: 1 1 0;
    display: flex;
    align-items: center;
    gap: var(--space-2);
    min-width: 0;
    margin-left: var(--space-2);
  }
  .title {
    overflow: hidden;
    text-overflow: ellipsis;
    padding: 2px 0 2px var(--space-3);
    border-left: 1px solid var(--socket);
    font-size: var(--text-m);
    font-weight: 600;
    line-height: 1.4;
    text-decoration: none;
  }
  /* The name is shown whole or not at all: without room, it wraps out of sight. */
  .model:not(.badge) {
    flex: 1 1 0;
    display: flex;
    flex-wrap: wrap;
    height: 1.5em;
    overflow: hidden;
  }
  .model:not(.badge)::before {
    content: '';
    width: 1px;
    height: 100%;
  }
  h1.title {
    display: -webkit-box;
    padding-block: 0;
    line-height: 1.3;
    white-space: normal;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }
  .buttons {
    gap: 0;
    margin-left: auto;
  }
  /* The title needs the room more. */
  @media (width < 1200px) {
    .word {
      display: none;
    }
  }
  /* On a phone, the menu offers whatever is hidden here. */
  @media (width < 700px) {
    .run-action,
    .model:not(.badge) {
      display: none;
    }
    h1.title {
      padding: 0;
      border: 0;
      font-size: var(--text-s);
    }
  }
</style>
