<script lang="ts">
  import { onMount, tick, untrack, type Snippet } from 'svelte';
  import { prefersReducedMotion } from 'svelte/motion';
  import { links } from '../../../files/messages/links';
  import { foreign } from '../../../i18n/format';
  import type { ComparisonInfo, ComparisonSource } from '../../../worker/protocol';
  import { getRunContext } from '../../run/context';
  import { performPlayerKey } from '../../run/player-keys';
  import { getUiContext } from '../../ui/context';
  import { actionOf, pressOf } from '../../ui/keys';
  import { pageLanguage } from '../../ui/language.svelte';
  import type { ContentRoute } from '../../ui/routes/content-route';
  import Changes from '../reference/Changes.svelte';
  import { shareComparison } from '../share/share';
  import ComparisonNotes from './ComparisonNotes.svelte';
  import ComparisonPresentation from './ComparisonPresentation.svelte';
  import ComparisonView from './ComparisonView.svelte';
  import { compare as t } from './messages/compare';
  import { PlayableComparison } from './playable-comparison.svelte';

  /** The page of a comparison. The parent creates it anew for another source. */
  interface Props {
    readonly source: ComparisonSource;
    readonly route: ContentRoute;
    readonly onroute: (route: ContentRoute) => void;
    /** Video export draws comparisons, so it cannot be imported here. */
    readonly exportDialog: Snippet<[info: ComparisonInfo, onclose: () => void]>;
  }
  const { source, route, onroute, exportDialog }: Props = $props();
  const context = getRunContext();
  const { session } = context;
  const ui = getUiContext();
  const comparison = new PlayableComparison(
    session,
    untrack(() => source),
    {
      reducedMotion: () => prefersReducedMotion.current,
      onseek: (at) => {
        if (at !== route.at) onroute({ ...route, at });
      },
    },
  );
  const { player } = comparison;
  const { info, moment } = $derived(comparison);
  const overview = $derived(
    {
      kips: { href: '#/kips', text: t().allChangesLink },
      versus: { href: '#/versus', text: t().allDifferencesLink },
      runs: null,
      changes: null,
    }[source.kind],
  );
  let presenting = $state(false);
  let isExporting = $state(false);
  let screen = $state<HTMLElement>();
  let presentButton = $state<HTMLElement>();

  function openInLanguage(): void {
    const language = pageLanguage.current;
    untrack(() => {
      // The worker handles requests in order, so the comparison's texts are in this language.
      void session.setWorkerLanguage(language);
      void comparison.open(route.at);
    });
  }

  function followRoute(): void {
    const { at } = route;
    untrack(() => {
      comparison.follow(at);
    });
  }

  function nameDocument(): void {
    if (info !== null) document.title = `${info.title} · isrscope`;
  }

  onMount(() => () => {
    player.pause();
  });

  async function setPresenting(isOn: boolean): Promise<void> {
    presenting = isOn;
    await tick();
    if (!isOn) presentButton?.focus();
  }

  function exportVideo(): void {
    player.pause();
    isExporting = !presenting;
  }

  function keydown(event: KeyboardEvent): void {
    const action = actionOf(pressOf(event));
    if (info === null || action === null) return;
    if (action.do === 'present') void setPresenting(!presenting);
    else if (action.do === 'export') exportVideo();
    else if (!performPlayerKey(player, action)) return;
    event.preventDefault();
  }
</script>

<svelte:window onkeydown={keydown} />
<svelte:document {@attach openInLanguage} {@attach followRoute} {@attach nameDocument} />

{#if comparison.problem !== null}
  <div class="message">
    <h1 tabindex="-1">{t().notFoundTitle}</h1>
    <p role="alert">{comparison.problem}</p>
    <p><a href={overview?.href ?? '#/library'}>{overview?.text ?? t().libraryLink}</a></p>
  </div>
{:else if info === null || moment === null}
  <p class="message" role="status">{t().loading}</p>
{:else if presenting}
  <ComparisonPresentation {comparison} {info} {moment} onexit={() => void setPresenting(false)} />
{:else}
  {@const lang = info.kip === null ? undefined : foreign('en')}
  <div class="screen" bind:this={screen}>
    <header>
      <div class="title">
        {#if overview !== null}<a href={overview.href}>{overview.text}</a><span aria-hidden="true">
            ›
          </span>{/if}
        <h1 tabindex="-1" {lang}>{info.title}</h1>
      </div>
      <div class="actions">
        <button type="button" onclick={() => shareComparison(context, ui, route)}>
          {t().shareButton}
        </button>
        <button type="button" bind:this={presentButton} onclick={() => setPresenting(true)}>
          {t().presentButton}
        </button>
        <button type="button" onclick={exportVideo}>{t().exportButton}</button>
      </div>
      {#if info.kip !== null}
        <p {lang}>{info.kip.summary} <Changes ids={info.kip.changes} /></p>
      {/if}
      {#if info.differsFromLink}<p class="warning" role="alert">{links().differentResult}</p>{/if}
      {#if info.hitsOtherMessages}<p class="warning" role="alert">{t().hitsOtherMessages}</p>{/if}
    </header>
    <ComparisonView {comparison} {info} {moment} />
  </div>

  <ComparisonNotes
    {info}
    onseek={(at: number) => {
      player.seek(at);
      screen?.scrollIntoView();
    }}
  />

  {#if isExporting}
    {@render exportDialog(info, () => (isExporting = false))}
  {/if}
{/if}

<style>
  .screen {
    display: flex;
    flex-direction: column;
    min-height: 100%;
  }
  .message {
    padding: 14px var(--space-5);
  }
  header {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 2px var(--space-4);
    padding: 5px var(--space-4);
  }
  .title {
    display: flex;
    flex: 1 1 340px;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 var(--space-2);
    min-width: 0;
  }
  .title a {
    padding-block: 3px;
  }
  a {
    color: var(--accent);
  }
  h1 {
    margin: 0;
    font-size: var(--text-xl);
    line-height: 1.25;
    overflow-wrap: anywhere;
  }
  h1:focus-visible {
    outline: none;
  }
  .actions {
    display: flex;
    gap: var(--space-2);
  }
  header p {
    flex: 1 0 100%;
    margin: 0;
    color: var(--ink2);
  }
  header .warning {
    color: var(--bad);
  }
  @media (width < 760px) {
    header {
      gap: 6px;
      padding-inline: var(--space-3);
    }
  }
</style>
