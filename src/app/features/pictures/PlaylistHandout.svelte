<script lang="ts">
  import { onMount } from 'svelte';
  import {
    choiceOf,
    codeLines,
    hasMoreThanText,
    isSlide,
    slideLines,
    type Playlist,
    type PlaylistSlide,
  } from '#lessons/playlist';
  import { readTryPosition } from '#input/try-position';
  import type { RunInfo } from '#worker/protocol/index';
  import { getRunContext } from '../../run/context';
  import { Session } from '../../run/session.svelte';
  import LinkWarning from '../../ui/LinkWarning.svelte';
  import { pageUrl } from '../../ui/page-link';
  import { opensElsewhere } from '#input/link-reach';
  import { slideUrl } from '#files/slide-link';
  import SlideLink from '#present/SlideLink.svelte';
  import HandoutChoices from './HandoutChoices.svelte';
  import HandoutFigure from './HandoutFigure.svelte';
  import HandoutHeader from './HandoutHeader.svelte';
  import HandoutLinks from './HandoutLinks.svelte';
  import { Moments } from '../../run/moments';
  import { loadFigure, type LoadedFigure } from './slide-moments';

  /** A playlist for printing: its slides as headings and its steps as figures. Speaker notes stay out. */
  const { playlist }: { playlist: Playlist } = $props();
  const page = getRunContext();
  /** Opens the scenarios, so that the page keeps its run. */
  const session = new Session(page.simulator);

  type Part = PlaylistSlide | { readonly figure: LoadedFigure; readonly run: RunInfo };
  let parts = $state.raw<readonly Part[]>([]);
  let showsAnswers = $state(true);
  let isLoading = $state(true);
  let isLeft = false;
  const figures = $derived(parts.filter((part) => 'figure' in part));

  async function load(): Promise<void> {
    for (const item of playlist.items) {
      if (isLeft) return;
      if (isSlide(item)) {
        parts = [...parts, item];
        continue;
      }
      const { scenarioId, beat } = item;
      // Each position of a Try it is a run of its own, with one step.
      const isTry = readTryPosition(beat) !== null;
      const isOpen =
        (!isTry && session.run?.scenarioId === scenarioId && session.run.kind !== 'tryIt') ||
        (await session.open({
          type: isTry ? 'openScenario' : 'copyScenario',
          scenarioId,
          at: beat,
        }));
      const { run } = session;
      const step = run?.steps.find(({ label }) => run.kind === 'tryIt' || label === beat);
      if (!isOpen || run === null || step === undefined) return;
      const moments = new Moments(session, run.runId);
      const figure = await loadFigure({ session, moments }, run, step);
      parts = [...parts, { figure, run }];
    }
  }

  onMount(() => {
    void session.attempt(load).then(() => {
      isLoading = false;
      return session.close();
    });
    return () => {
      isLeft = true;
    };
  });
</script>

<article aria-busy={isLoading}>
  <HandoutHeader
    title={playlist.title}
    hasQuestions={
      figures.some(({ figure }) => figure.question !== undefined) ||
      playlist.items.some((_, at) => choiceOf(playlist.items, at) !== null)
    }
    {isLoading}
    bind:showsAnswers
  />
  <LinkWarning />
  {#each parts as part, index (index)}
    {#if 'figure' in part}
      {const { figure, run } = $derived(part)}
      {#if showsAnswers || choiceOf(playlist.items, index) === null}
        <HandoutFigure
          {figure}
          number={figures.indexOf(part) + 1}
          language={run.language}
          {showsAnswers}
        />
      {/if}
    {:else if part.slide === 'decision'}
      <HandoutChoices choices={slideLines(part)}><h2>{part.heading}</h2></HandoutChoices>
    {:else if showsAnswers || part.slide !== 'summary'}
      {const code = $derived(codeLines(part).join('\n'))}
      {const url = $derived(slideUrl(part.link, pageUrl()))}
      <section class={[part.slide, hasMoreThanText(part) && 'figure']} data-testid="slide">
        {#if part.heading !== playlist.title}<h2>{part.heading}</h2>{/if}
        {#if part.slide === 'summary'}
          <ul>
            {#each slideLines(part) as line, at (at)}<li>{line}</li>{/each}
          </ul>
        {:else}
          {#each slideLines(part) as line, at (at)}<p>{line}</p>{/each}
        {/if}
        {#if code !== ''}<pre>{code}</pre>{/if}
        {#if part.picture !== undefined}
          <img src={part.picture.data} alt={part.picture.description} />
        {/if}
        {#if url !== null}
          <div class={['link', { local: !opensElsewhere(url) }]}>
            <SlideLink {url} />
          </div>
        {/if}
      </section>
    {/if}
  {/each}
  {#if session.failure !== null}<p role="alert">{session.failure.reason}</p>{/if}
  <HandoutLinks runs={figures.map(({ run }) => run)} />
</article>

<style>
  section {
    break-inside: avoid;
    break-after: avoid;
  }
  h2 {
    margin: var(--space-5) 0 0;
    padding-top: var(--space-2);
    border-top: 2px solid var(--accent);
  }
  p,
  ul {
    margin: 2px 0 0;
  }
  .figure {
    break-after: auto;
  }
  pre {
    margin-top: var(--space-2);
    border: 1px solid var(--socket);
    background: none;
    font-variant-ligatures: none;
  }
  img {
    display: block;
    max-width: 100%;
    max-height: 10cm;
    margin: var(--space-2) auto;
    background: #fff;
  }
  .link {
    --qr-size: 4cm;
    margin-top: var(--space-2);
  }
  @media print {
    .local {
      display: none;
    }
  }
</style>
