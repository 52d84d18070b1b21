<script lang="ts">
  import { pages as t } from '../ui/messages/pages';
  import LanguageButton from './LanguageButton.svelte';
  import { contentPages, contentTitle } from '../ui/routes/content-pages';
  import type { ContentRoute } from '../ui/routes/content-route';
  import type { Page } from './page.svelte';
  import { keepScrollPosition } from './keep-scroll-position';
  import Comparison from '../features/compare/Comparison.svelte';
  import Kips from '../features/reference/Kips.svelte';
  import Questions from '../features/reference/Questions.svelte';
  import Playlists from '../features/playlists/Playlists.svelte';
  import Glossary from '../features/glossary/Glossary.svelte';
  import Transcript from '../features/transcript/Transcript.svelte';
  import Fidelity from '../features/reference/Fidelity.svelte';

  /** A page to read, in place of the run, with the way back. */
  const { page, place }: { page: Page; place: ContentRoute } = $props();
  const { session, controls } = $derived(page);
  const run = $derived(session.run);
  // As values: a step inside a comparison is the same part of the same page.
  const name = $derived(place.page);
  const id = $derived(place.id);
</script>

<header>
  <a class="back" href={page.runHash ?? '#/'}>
    <span aria-hidden="true">‹</span>
    <span class="visually-hidden">{t().backTo} </span>
    <span class="run">{run === null ? 'isrscope' : `${run.scenarioNumber ?? ''} ${run.title}`}</span
    >
  </a>
  <nav aria-label={t().learn}>
    {#each contentPages() as { page: listed, title } (listed)}
      <a href={`#/${listed}`} aria-current={name === listed ? 'page' : undefined}>{title}</a>
    {/each}
  </nav>
  <span class="tools">
    <button
      type="button"
      aria-label={t().theme(controls.theme)}
      title={t().theme(controls.theme)}
      onclick={controls.nextTheme}>◐</button
    >
    <LanguageButton onlanguage={page.nextLanguage} />
    <button
      type="button"
      aria-label={t().keys}
      title="?"
      onclick={() => {
        controls.overlay = { kind: 'keys' };
      }}>?</button
    >
  </span>
</header>
{#key name === 'kips' ? `kips ${id ?? ''}` : name}
  <main data-testid={name} {@attach keepScrollPosition({ page: name, id })}>
    {#if name === 'kips' && id !== null}
      <Comparison {page} {place} {id} />
    {:else}
      <h1 tabindex="-1">{contentTitle(name)}</h1>
      {#if name === 'kips'}
        <Kips {session} />
      {:else if name === 'questions'}
        <Questions {session} />
      {:else if name === 'playlists'}
        <Playlists {page} {id} />
      {:else if name === 'glossary'}
        <Glossary />
      {:else if name === 'transcript'}
        <!-- Another run has another transcript. -->
        {#key run}
          <Transcript {page} />
        {/key}
      {:else}
        <Fidelity {session} />
      {/if}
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
  main > :global(:not(.wide)) {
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
  /* All of it, black on white, whatever the theme. */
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
  @media (width < 760px) {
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
      grid-template-columns: repeat(3, 1fr);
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
    main {
      padding: 14px 14px 40px;
    }
    h1 {
      font-size: 20px;
    }
  }
</style>
