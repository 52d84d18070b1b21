<script lang="ts">
  import { COURSE } from '../../content/course/order';
  import { toolLinks } from '../../input/tool';
  import { modelOf } from '../../models';
  import { shareRun } from '../features/share/share';
  import { getRunContext } from '../run/context';
  import { pageTools } from '../run/page-tool';
  import { getUiContext } from '../ui/context';
  import { contentTitle } from '../ui/routes/content-pages';
  import { formatContentRoute } from '../ui/routes/content-route';
  import { openPicture, openSandbox } from './actions';
  import type { PresentationMode } from '../../present/mode.svelte';
  import { shell as t } from './messages/shell';
  import Bar from './Bar.svelte';
  import MoreMenu from './MoreMenu.svelte';
  import type { Router } from './router.svelte';

  interface Props {
    readonly router: Router;
    readonly presentation: PresentationMode;
    readonly ontour: () => void;
  }
  const { router, presentation, ontour }: Props = $props();
  const context = getRunContext();
  const ui = getUiContext();
  const { run } = $derived(context.session);
  const page = $derived(router.content?.page ?? null);
  const showsRun = $derived(page === null);
  const inSandbox = $derived(showsRun && run?.scenarioId === null);
  /** Its rules are not Kafka's, so its name stays in view on any screen. */
  const isTeachingModel = $derived(run?.modelId === 'minikafka');
  const title = $derived.by(() => {
    if (run === null) return '';
    if (run.scenarioNumber === null) return run.title;
    const isLesson = COURSE.some((id) => id === run.scenarioId);
    const number = isTeachingModel ? `${run.modelTitle} ${run.scenarioNumber}` : run.scenarioNumber;
    return `${isLesson ? t().lessonNumber(number) : number} · ${run.title}`;
  });
  /** A sandbox's title ends with its model's name, so only the version is added to it. */
  const model = $derived.by(() => {
    if (run === null || title.startsWith(run.modelTitle)) return '';
    const { name } = modelOf(run.modelId);
    return inSandbox && title.endsWith(name)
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

  const picture = $derived({ name: t().picture, perform: openPicture.bind(null, context, ui) });
  const runActions = $derived([
    { name: t().share, perform: () => void shareRun(context, ui) },
    {
      name: t().present,
      perform: () => {
        presentation.start();
      },
    },
  ]);
</script>

<Bar home="#/">
  {#snippet navigation()}
    <a href="#/" aria-current={page === 'home' ? 'page' : undefined}>{t().learn}</a>
    <button
      type="button"
      aria-current={inSandbox ? 'page' : undefined}
      onclick={() => void openSandbox(context)}
    >
      {t().sandbox}
    </button>
    <a href="#/library" aria-current={page === 'library' ? 'page' : undefined}>
      {contentTitle('library')}
    </a>
    {#each toolLinks('cluster') as tool (tool.page)}
      <a
        class="tool"
        class:beside-run={showsRun}
        href={`#/${tool.page}`}
        aria-current={page === tool.page ? 'page' : undefined}
      >
        {tool.title}
      </a>
    {/each}
  {/snippet}
  {#if showsRun}
    <h1 class="title" data-testid="title" {title}>{title}</h1>
    <span class="model" class:teaching={isTeachingModel && model !== ''} data-testid="run-model">
      {model}
    </span>
  {:else if back !== null}
    <a class="title" href={back.href}>
      <span aria-hidden="true">‹</span>
      {t().backTo(back.title)}
    </a>
  {/if}
  <div class="actions">
    {#if showsRun && !inSandbox}
      <button
        type="button"
        class="run-action icon"
        aria-label={picture.name}
        title={picture.name}
        onclick={picture.perform}
      >
        <svg
          width="18"
          height="16"
          fill="none"
          stroke="currentcolor"
          stroke-width="1.5"
          aria-hidden="true"
        >
          <rect x="1" y="1" width="16" height="14" rx="2" />
          <path d="M1 13l5-6 4 4 2-2 5 5M12 5h2" />
        </svg>
      </button>
    {/if}
    {#if showsRun}
      {#each runActions as { name, perform }, index (index)}
        <button type="button" class="run-action" onclick={perform}>{name}</button>
      {/each}
    {/if}
    <MoreMenu {showsRun} {inSandbox} {picture} {runActions} {ontour} />
  </div>
</Bar>

<style>
  .title {
    min-width: 0;
    margin: 0;
    padding: 2px 0 2px 18px;
    border-left: 1px solid var(--line2);
    overflow: hidden;
    font-size: var(--text-m);
    font-weight: 600;
    text-overflow: ellipsis;
  }
  a.title {
    color: var(--accent);
    text-decoration: none;
  }
  .model {
    color: var(--ink2);
    font-size: var(--text-xs);
  }
  .teaching {
    flex: none;
    padding: 1px 6px;
    border: 1px solid var(--line2);
    border-radius: var(--radius-m);
    color: var(--ink);
    font-weight: 600;
  }
  .actions {
    display: flex;
    gap: var(--space-2);
    margin-left: auto;
  }
  .run-action {
    padding: 6px 14px;
    font-size: var(--text-s);
  }
  .icon svg {
    display: block;
    margin-inline: -5px;
  }
  @media (width < 1440px) {
    .title {
      padding-left: 10px;
    }
  }
  @media (width < 1200px) {
    .model:not(.teaching) {
      display: none;
    }
    a.title {
      padding-block: var(--space-3);
    }
  }
  /* The menu offers the tools where the bar has no room for them. */
  @media (width < 1360px) {
    .tool.beside-run {
      display: none;
    }
  }
  @media (width < 1024px) {
    :global(header:has(.title)) .tool:not([aria-current]) {
      display: none;
    }
  }
  /* On a phone, the menu offers whatever is hidden here. */
  @media (width < 700px) {
    .run-action {
      display: none;
    }
    h1.title {
      display: -webkit-box;
      padding: 0 0 0 var(--space-2);
      font-size: var(--text-xs);
      line-height: 1.2;
      white-space: normal;
      -webkit-box-orient: vertical;
      -webkit-line-clamp: 3;
      line-clamp: 3;
    }
  }
</style>
