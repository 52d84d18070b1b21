<script lang="ts">
  import { page as t } from '../ui/messages/page';
  import { untrack } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import MainLayout from './MainLayout.svelte';
  import LiveRegion from './LiveRegion.svelte';
  import ToastMessage from './ToastMessage.svelte';
  import TopBar from './TopBar.svelte';
  import { performKeyAction } from './key-actions';
  import { connect } from '../run/connect';
  import { actionOf, pressOf } from '../ui/keys';
  import { Page } from './page.svelte';
  import { pageLanguage } from '../ui/language.svelte';
  import { isRecorded, isPresenterWindow } from '../ui/routes/window-url';
  import type { Updates } from './updates.svelte';
  import Banners from './Banners.svelte';
  import Overlays from './Overlays.svelte';

  const reduced = matchMedia('(prefers-reduced-motion: reduce)');
  /** Where the list of scenarios lies over the stage, as in Desk. */
  const sheet = new MediaQuery('width < 1264px');
  const page = new Page(connect(), () => reduced.matches);
  const { session, controls, lessons } = page;
  const started = page.start(location.hash);
  controls.presenting = isPresenterWindow() || isRecorded();

  /** Null until the page has been shown: what keeps it for later must not slow the first frame down. */
  let updates = $state.raw<Updates | null>(null);
  if (import.meta.env.PROD) {
    void started.finally(() => {
      void import('./updates.svelte').then(({ Updates: Started }) => {
        updates = new Started(() => !controls.presenting);
        void updates.start();
      });
    });
  }
  const offer = $derived(updates?.offer ?? 'none');

  const hasTrouble = $derived((session.run?.storage.trouble ?? null) !== null);
  let address = $state(location.hash);
  const idle = $derived(
    session.pending === 0 &&
      !page.player.moving &&
      session.moment !== null &&
      (page.hash === null || page.hash === address),
  );
  /** Browsers refuse an address that changes too often: one that only names another frame waits. */
  const ADDRESS_MS = 120;
  /** That of another run waits for one picture: what the browser does for it takes as long as drawing the run. */
  const PICTURE_MS = 20;
  let addressTimer = 0;

  // What must leave the page's own state: the address, the document's theme and title, what was seen.
  $effect(() => {
    document.documentElement.dataset['theme'] = controls.theme;
    document.documentElement.lang = pageLanguage.tag;
  });
  // By itself: a language that is set again, even to what it is, styles the whole page anew.
  $effect(() => {
    const { run } = session;
    // A page to read names itself.
    if (page.place === null) {
      document.title = run === null ? 'isrscope' : `${run.title} · isrscope`;
    }
  });
  $effect(() => {
    const { hash } = page;
    const { run, index, moment } = session;
    untrack(() => {
      if (moment !== null && page.place === null) lessons.saw(run, index);
      if (hash !== null) writeAddress(hash);
    });
  });
  $effect(() => {
    const { toldIndex } = page;
    if (controls.tab !== 'Events' || session.run === null) return;
    untrack(() => void page.loadSentences(toldIndex));
  });

  function writeAddress(hash: string): void {
    clearTimeout(addressTimer);
    const write = (): void => {
      if (location.hash !== hash) history.replaceState(history.state, '', hash);
      address = hash;
    };
    const isSameRun = runPart(hash) === runPart(address);
    addressTimer = window.setTimeout(write, isSameRun ? ADDRESS_MS : PICTURE_MS);
  }

  async function follow({ newURL }: HashChangeEvent): Promise<void> {
    const { hash } = new URL(newURL);
    clearTimeout(addressTimer);
    address = hash;
    await page.follow(hash);
    // A wrong address changes nothing that is shown, and must not stay.
    if (address === hash && page.hash !== null) writeAddress(page.hash);
  }

  /** The address without its frame. */
  function runPart(hash: string): string {
    return hash.slice(0, hash.lastIndexOf('/'));
  }

  function keydown(event: KeyboardEvent): void {
    const action = actionOf(pressOf(event));
    if (action === null) return;
    // A page to read has its own keys, and most of them are the browser's.
    if (page.place !== null && action.do !== 'keys' && action.do !== 'escape') return;
    event.preventDefault();
    if (event.repeat && action.do !== 'step' && action.do !== 'beat') return;
    controls.message = null;
    controls.begin();
    performKeyAction(page, action);
  }
</script>

{#snippet notLoaded()}
  <p role="alert">{t().thisPartOfThe}</p>
{/snippet}

<svelte:window onkeydown={keydown} onclick={controls.begin} onhashchange={follow} />

<div
  class="page"
  class:presenting={controls.presenting}
  class:reading={page.place !== null}
  data-idle={idle ? 'true' : undefined}
>
  {#if page.place !== null}
    {#await import('./ContentPage.svelte') then { default: ContentPage }}
      <ContentPage {page} place={page.place} />
    {:catch}
      {@render notLoaded()}
    {/await}
  {:else if controls.presenting}
    {#await import('./PresentationRoute.svelte') then { default: PresentationRoute }}
      <PresentationRoute {page} />
    {:catch}
      {@render notLoaded()}
    {/await}
  {:else}
    <TopBar
      run={session.run}
      index={session.index}
      listShown={sheet.current ? controls.sheetShown : controls.listShown}
      theme={controls.theme}
      onlist={() => {
        if (sheet.current) controls.sheetShown = !controls.sheetShown;
        else controls.listShown = !controls.listShown;
      }}
      onbranch={page.commands.branch}
      onshare={page.share}
      onvideo={page.askVideo}
      onpresent={() => {
        controls.presenting = true;
      }}
      onkeys={() => {
        controls.overlay = { kind: 'keys' };
      }}
      oninvariant={page.player.seek}
      ontheme={controls.nextTheme}
      onlanguage={page.nextLanguage}
    />
    {#if session.failure !== null || hasTrouble || session.run?.role === 'reader' || offer !== 'none'}
      <Banners
          failure={session.failure}
          storage={session.run?.storage ?? null}
          rescued={session.rescued}
          reader={session.run?.role === 'reader'}
          {offer}
          onupdate={() => {
            updates?.useNow();
          }}
          onclose={() => {
            session.failure = null;
          }}
          onsave={(text: string) => {
            void import('../run/run-files').then(({ saveFile }) => {
              saveFile('isrscope-run.json', text);
            });
          }}
          onexport={page.exportRun}
        />
    {/if}
    <MainLayout {page} />
  {/if}
  {#if controls.overlay.kind !== 'none'}
    <Overlays {page} />
  {/if}
  <ToastMessage
    text={controls.message}
    offer={controls.offer}
    onclose={() => {
      controls.message = null;
    }}
  />
  <LiveRegion {page} />
</div>

<style>
  .page {
    display: flex;
    flex-direction: column;
    height: 100vh;
    overflow: hidden;
  }
  @media (width < 1024px) {
    .page:not(.presenting, .reading) {
      height: auto;
      min-height: 100vh;
      overflow: visible;
    }
  }
  /* A tablet: rows of its own, and where the desk says so two parts in one. */
  @media (700px <= width < 1024px) {
    .page:not(.presenting, .reading) {
      flex-flow: row wrap;
      align-content: flex-start;
    }
    .page:not(.presenting, .reading) > :global(*) {
      flex: 0 0 100%;
    }
  }
</style>
