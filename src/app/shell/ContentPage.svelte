<script lang="ts">
  import type { Component } from 'svelte';
  import type { ComparisonInfo } from '../../worker/protocol';
  import { visit } from '../features/check/visit';
  import Comparison from '../features/compare/Comparison.svelte';
  import { sourceOf } from '../ui/routes/comparison-route';
  import Glossary from '../features/reference/Glossary.svelte';
  import HandoutPage from '../features/pictures/HandoutPage.svelte';
  import Playlists from '../features/playlists/Playlists.svelte';
  import type { PlaylistPosition } from '../../lessons/playlist';
  import Fidelity from '../features/reference/Fidelity.svelte';
  import Kips from '../features/reference/Kips.svelte';
  import Questions from '../features/reference/Questions.svelte';
  import Rules from '../features/reference/Rules.svelte';
  import Versus from '../features/reference/Versus.svelte';
  import TranscriptPage from '../features/transcript/TranscriptPage.svelte';
  import { videoExport, type VideoExport } from '../features/video/export/chunk';
  import { getRunContext } from '../run/context';
  import ChunkOutlet from '../ui/ChunkOutlet.svelte';
  import { getUiContext } from '../ui/context';
  import { shell as t } from './messages/shell';
  import { contentPages, contentTitle } from '../ui/routes/content-pages';
  import { formatContentRoute, type ContentRoute } from '../ui/routes/content-route';
  import { keepScrollPosition } from './keep-scroll-position';
  import LanguageButton from './LanguageButton.svelte';
  import type { Router } from './router.svelte';

  interface PageProps {
    readonly id: string | null;
    readonly onpresent: (from: PlaylistPosition) => void;
  }
  const PAGES: Partial<Record<ContentRoute['page'], Component<PageProps> | Component>> = {
    kips: Kips,
    versus: Versus,
    questions: Questions,
    glossary: Glossary,
    transcript: TranscriptPage,
    handout: HandoutPage,
    fidelity: Fidelity,
    playlists: Playlists,
    rules: Rules,
  };

  /** A content page, shown instead of the run, with a link back to the run, or to the check that it came from. */
  const {
    router,
    route,
    onpresent,
  }: { router: Router; route: ContentRoute; onpresent: PageProps['onpresent'] } = $props();
  const { session } = getRunContext();
  const { theme, dialogs } = getUiContext();
  const run = $derived(session.run);
  const back = $derived.by(() => {
    if (formatContentRoute({ ...route, at: null }) === visit.comparison) {
      const href = formatContentRoute({ page: 'check', id: null, at: null, query: visit.query });
      return { href, title: contentTitle('check') };
    }
    const title = run === null ? 'isrscope' : `${run.scenarioNumber ?? ''} ${run.title}`.trim();
    return { href: router.runHash ?? '#/', title };
  });
  // Derived separately, so that stepping through a comparison does not count as navigation.
  const name = $derived(route.page);
  const id = $derived(route.id);
  const Content = $derived(PAGES[name]);
  const source = $derived(sourceOf({ page: name, id }));
  let presenting = $state(false);
</script>

<header inert={presenting} class:comparison={source !== null}>
  <a class="back" href={back.href} aria-label={t().backTo(back.title)}>
    <span aria-hidden="true">‹</span>
    <span class="run">{back.title}</span>
  </a>
  <nav aria-label={t().referencePages}>
    {#each contentPages() as { page: listed, title } (listed)}
      <a href={`#/${listed}`} aria-current={name === listed ? 'page' : undefined}>{title}</a>
    {/each}
  </nav>
  <span class="tools">
    <button
      type="button"
      aria-label={t().theme(theme.current)}
      title={t().theme(theme.current)}
      onclick={theme.next}>◐</button
    >
    <LanguageButton />
    <button
      type="button"
      aria-label={t().keys}
      title="?"
      onclick={() => {
        dialogs.open({ kind: 'keys' });
      }}>?</button
    >
  </span>
</header>
{#key source ?? name}
  <main
    data-testid={name}
    class:comparison={source !== null}
    {@attach keepScrollPosition({ page: name, id })}
  >
    {#if source !== null}
      <Comparison
        {route}
        {source}
        bind:presenting
        onroute={(next: ContentRoute) => {
          router.content = next;
        }}
      >
        {#snippet exportDialog(info: ComparisonInfo, onclose: () => void)}
          <ChunkOutlet chunk={videoExport}>
            {#snippet children({ ExportDialog, comparisonSubject }: VideoExport)}
              <ExportDialog subject={comparisonSubject(session, source, info)} {onclose} />
            {/snippet}
          </ChunkOutlet>
        {/snippet}
      </Comparison>
    {:else}
      <h1 tabindex="-1">{contentTitle(name)}</h1>
      <Content {id} {onpresent} />
    {/if}
  </main>
{/key}

<style>
  header {
    display: flex;
    align-items: center;
    gap: 6px 16px;
    min-height: 46px;
    padding: 0 16px;
    background: var(--surface);
    border-bottom: 1px solid var(--line);
  }
  .back {
    min-width: 0;
    display: flex;
    gap: 6px;
    flex: 0 1 auto;
    color: var(--accent);
    text-decoration: none;
    white-space: nowrap;
  }
  .run {
    overflow: hidden;
    text-overflow: ellipsis;
  }
  nav {
    display: flex;
    flex: 1 0 auto;
    justify-content: center;
    gap: 4px;
  }
  nav a {
    padding: 12px 10px 10px;
    forced-color-adjust: none;
    border-bottom: 3px solid transparent;
    color: var(--ink2);
    text-decoration: none;
    font-size: 13px;
  }
  nav a[aria-current] {
    border-bottom-color: var(--accent);
    color: var(--ink);
    font-weight: 700;
  }
  nav a:focus-visible,
  .back:focus-visible {
    outline-offset: -3px;
  }
  .tools {
    display: flex;
    gap: 8px;
  }
  main {
    flex: 1;
    min-height: 0;
    overflow-y: auto;
    padding: 14px 24px 48px;
  }
  main.comparison {
    padding: 0;
    /* Keeps a focused element clear of the comparison's sticky controls. */
    scroll-padding-bottom: 180px;
  }
  main:not(.comparison) > :global(*) {
    max-width: 1040px;
    margin-inline: auto;
  }
  main :global(:is(h2, h3)) {
    scroll-margin-top: 14px;
  }
  h1 {
    margin-block: 0 12px;
    font-size: 24px;
    line-height: 1.25;
    letter-spacing: -0.01em;
  }
  h1:focus-visible {
    outline: none;
  }
  /* Prints the whole page in black on white, in any theme. */
  @media print {
    :global(.page.reading) {
      display: block;
      height: auto;
      overflow: visible;
      --ink: #000;
      --ink2: #333;
      --line: #999;
      --surface: #fff;
      color: #000;
    }
    :global(html:has(.page.reading)),
    :global(html:has(.page.reading) body) {
      height: auto;
      background: #fff;
    }
    header {
      display: none;
    }
    main {
      overflow: visible;
      padding: 0;
    }
  }
  @media (width < 900px) {
    header {
      flex-wrap: wrap;
      padding: 4px 8px 0;
    }
    .back {
      flex: 1 1 0;
      padding: 12px 6px;
    }
    .tools {
      gap: 4px;
    }
    .tools > :global(button) {
      min-width: 44px;
    }
    nav {
      order: 3;
      flex: 1 0 100%;
      display: grid;
      grid-template-columns: repeat(4, 1fr);
      gap: 0;
    }
    nav a {
      display: grid;
      place-items: center;
      padding: 4px 6px 3px;
      min-height: 44px;
      line-height: 1.25;
      text-align: center;
    }
    /* Two stacked stages need the room. */
    .comparison nav {
      display: none;
    }
    main {
      padding: 14px 14px 40px;
    }
    h1 {
      font-size: 20px;
    }
  }
</style>
