<script lang="ts">
  import { untrack } from 'svelte';
  import DropAndPaste from '../write/open-files/DropAndPaste.svelte';
  import { openFiles } from '../write/open-files/open';
  import type { TalkStart } from '#documents/lessons/playlist';
  import { markHistoryEntry, wasPresenting } from '#app/show/present/mode.svelte.ts';
  import { isOwnLessonId } from '#documents/lessons/user-lesson';
  import { pageTools } from '../run/page-tool';
  import { importLastSandboxes } from '../sandbox/import-last-sandboxes';
  import { startSimulator } from '../run/worker-client';
  import { setRunContext, type RunContext } from '../run/context';
  import type { Simulator } from '../run/simulator';
  import ChunkOutlet from '../ui/ChunkOutlet.svelte';
  import { setUiContext } from '../ui/context';
  import { setFileOpener } from '../ui/file-opener';
  import { actionOf, pressOf } from '../ui/keys';
  import { pageLanguage } from '../ui/language.svelte';
  import { isPresenterWindow, isRecorded, isWatching } from '../ui/routes/window-url';
  import { AddressBar } from './address-bar.svelte';
  import { createAppState } from './app-state';
  import Banners from './Banners.svelte';
  import {
    chunkOfPage,
    dialogHost,
    prefetched,
    presentationViews,
    servedLesson,
    spaceTimeDiagram,
  } from './chunks';
  import { performKeyAction } from './key-actions';
  import LiveRegion from './LiveRegion.svelte';
  import ProgressHost from './ProgressHost.svelte';
  import RunFrame from './RunFrame.svelte';
  import { removeStillHome } from './still-home';
  import ToastMessage from './ToastMessage.svelte';
  import TopBar from './TopBar.svelte';
  import { requestPersistentStorage } from '../ui/persistent-storage';
  import { savedWork } from '../ui/saved-work/store.svelte';
  import { Updates } from './updates.svelte';
  import { thisFile } from '#base/input/this-file';
  import { translated } from '#base/i18n/texts';
  import { tabTitle } from '#base/i18n/user-text';
  import { isOwn } from '#worker/protocol/run-kind';

  interface Props {
    readonly simulator?: Simulator;
    /** Called once the first URL is open. It can name a talk, which is then presented. */
    readonly onstarted?: (run: RunContext) => TalkStart | null;
  }
  const props: Props = $props();
  const { simulator = startSimulator(), onstarted } = untrack(() => props);
  importLastSandboxes(simulator);

  const reducedMotion = matchMedia('(prefers-reduced-motion: reduce)');
  const app = createAppState(simulator, () => reducedMotion.matches);
  const { router, inspector, presentation, tour, progress, exercise } = app;
  const { session, player } = setRunContext(app.run);
  const { toast, dialogs, theme } = setUiContext(app.ui);
  setFileOpener((inputs) => void openFiles(inputs, app.run));
  const addressBar = new AddressBar(router);
  const updates = new Updates(() => !presentation.active);

  const windowKind = isRecorded() ? 'recording' : isPresenterWindow() ? 'presenter' : 'audience';
  app.run.commands.staysPaused = windowKind === 'recording';
  app.run.story.mayStop = windowKind !== 'recording';
  if (windowKind !== 'recording') session.enablePins();
  presentation.active = windowKind === 'recording';
  const firstHash = location.hash;
  const started = router.start(firstHash, {
    hasHome: windowKind === 'audience',
    needsRun: wasPresenting(),
  });
  if (windowKind === 'presenter' || (windowKind === 'audience' && wasPresenting()))
    void presentation.resume(started);
  let isStarting = $state(onstarted !== undefined);
  void started.then(async () => {
    const talk = onstarted?.(app.run);
    if (talk) await presentTalk(talk);
    isStarting = false;
  });
  const isViewLoading = $derived(
    presentation.active &&
      router.content === null &&
      (presentation.isLoading || !presentationViews[windowKind].settled),
  );
  /** A clicker's start button sends Esc and F5 in turn, so F5 undoes an Esc that has ended the presentation. */
  let resumesOnF5 = false;
  const showsFrame = $derived(router.content === null && !presentation.active);
  const isFrameLoaded = $derived(
    prefetched.every(({ settled }) => settled) &&
      (app.run.diagram.current !== 'space-time' || spaceTimeDiagram.settled),
  );
  const isPlayingBack = $derived(player.playing && !player.isLive);
  const idle = $derived(
    !isStarting &&
      !session.isBusy &&
      !isViewLoading &&
      !savedWork.isBusy &&
      (!player.moving || player.isLive) &&
      (router.content === null
        ? session.moment !== null
        : chunkOfPage(router.content.page).settled) &&
      addressBar.upToDate &&
      (isFrameLoaded || !showsFrame),
  );

  $effect(() => {
    const isAtHome = router.content?.page === 'home';
    const isSamePage = isAtHome && pageLanguage.current === 'en' && session.failure === null;
    if (idle || !isSamePage)
      untrack(() => {
        removeStillHome(isAtHome);
      });
  });
  // The service worker downloads every file, which must not delay the first frame.
  let updatesStarted = !import.meta.env.PROD || thisFile !== undefined;
  $effect(() => {
    if (updatesStarted || (showsFrame && !isFrameLoaded && session.failure === null)) return;
    updatesStarted = true;
    void started.finally(() => updates.start());
  });
  $effect(() => {
    const { isEphemeral = false, scenarioId } = session.run ?? {};
    const isWork = (isOwn(session.run) && !isEphemeral) || isOwnLessonId(scenarioId ?? '');
    if (isWork && !presentation.active) requestPersistentStorage();
  });
  $effect(() => {
    app.run.commands.exerciseId = exercise.task?.id;
  });
  // The presenter's window has its own worker, which can only open a stored run.
  const mustKeepRun = $derived(
    presentation.active && session.run?.isEphemeral === true && isOwn(session.run),
  );
  $effect(() => {
    if (mustKeepRun) untrack(() => void app.run.runs.keep());
  });
  $effect(() => {
    document.documentElement.dataset['theme'] = theme.current;
    document.documentElement.lang = pageLanguage.tag;
  });
  // A separate effect, because setting `lang` restyles the whole document even if its value is unchanged.
  $effect(() => {
    const { run } = session;
    // A content page sets its own title.
    if (router.content === null) {
      document.title = run === null ? 'isrscope' : tabTitle(run.title);
    }
  });
  $effect(() => {
    const { hash } = router;
    const { run, index, moment } = session;
    const counts = !player.dragging && !savedWork.isLoading;
    const isMoving = isPlayingBack || player.dragging;
    // A goal is met only when playback has arrived at its frame.
    session.restsAt;
    untrack(() => {
      if (moment !== null && router.content === null) {
        if (counts) progress.saw(run, index);
        progress.sawGoals(run, session.position);
      }
      if (hash !== null) addressBar.write(hash, { hasSlider: run?.kind === 'tryIt', isMoving });
    });
  });
  $effect(() => {
    // Another URL can be another history entry.
    router.hash;
    markHistoryEntry(presentation.active && router.content === null);
  });

  async function presentTalk({ talkId, item }: TalkStart): Promise<void> {
    await session.attempt(async () => {
      const { talkDocument } = await translated(
        import('#app/show/present/playlists/find-playlist'),
      );
      const found = await talkDocument(session, talkId);
      if (typeof found === 'string') {
        toast.show(found);
        return;
      }
      player.stop();
      router.leaveContent();
      presentation.start({ ...found, step: item });
    });
  }

  /** A dialog or a presentation would hide the opened file, or its error. */
  function makeWayForFile(): void {
    dialogs.close();
    presentation.stop();
  }

  function escape(): void {
    performKeyAction(app, { do: 'escape' });
    resumesOnF5 = !presentation.active;
  }

  function beforeClick({ target }: MouseEvent): void {
    resumesOnF5 = false;
    if (target instanceof Element && target.closest('a[href^="#"]') !== null) addressBar.flush();
  }

  function hashchange({ newURL }: HashChangeEvent): void {
    resumesOnF5 = false;
    // Back leads from a page, such as the one that a slide links to, into the presentation again.
    const returns = router.content !== null && wasPresenting();
    const followed = addressBar.follow(new URL(newURL).hash);
    if (returns) void presentation.resume(followed);
  }

  function keydown(event: KeyboardEvent): void {
    const press = pressOf(event);
    if (resumesOnF5 && press.key === 'F5' && !press.modified) {
      event.preventDefault();
      resumesOnF5 = false;
      dialogs.close();
      void presentation.resume();
    }
    const action = actionOf(press);
    // The frame's keys would move a presentation's run past its questions.
    if (action === null || isViewLoading) return;
    // A content page leaves most keys to the browser.
    if (router.content !== null && action.do !== 'keys' && action.do !== 'escape') return;
    event.preventDefault();
    if (event.repeat && action.do !== 'frame' && action.do !== 'step') return;
    toast.dismiss();
    performKeyAction(app, action);
  }
</script>

<svelte:window onkeydown={keydown} onclickcapture={beforeClick} onhashchange={hashchange} />

<div
  class={['page', { reading: router.content !== null }]}
  data-idle={idle ? 'true' : undefined}
  data-playing={isPlayingBack ? 'true' : undefined}
>
  {#if windowKind === 'audience' && isWatching()}
    <ChunkOutlet chunk={servedLesson}>
      {#snippet children({ default: ServedFile })}
        <ServedFile {router} {presentation} {started} {firstHash} />
      {/snippet}
    </ChunkOutlet>
  {/if}
  {#if !presentation.active || windowKind === 'presenter' || router.content !== null}
    <ProgressHost />
  {/if}
  {#if router.content !== null}
    {const route = $derived(router.content)}
    <TopBar {router} {presentation} ontour={tour.start} />
    <Banners {updates} showsRun={false} />
    <ChunkOutlet chunk={chunkOfPage(route.page)}>
      {#snippet children({ default: Page })}
        <Page
          {router}
          {route}
          {progress}
          {exercise}
          onpresent={(from: TalkStart) => void presentTalk(from)}
        />
      {/snippet}
    </ChunkOutlet>
  {:else if presentation.active}
    <ChunkOutlet chunk={presentationViews[windowKind]}>
      {#snippet children({ default: PresentationView })}
        {#if !presentation.isLoading}<PresentationView mode={presentation} onescape={escape} />{/if}
      {/snippet}
    </ChunkOutlet>
  {:else}
    <TopBar {router} {presentation} ontour={tour.start} />
    <Banners {updates} showsRun />
    {#each pageTools() as { Banner }, index (index)}<Banner {exercise} />{/each}
    <RunFrame {inspector} {tour} {exercise} {progress} />
  {/if}
  {#if dialogs.current !== null}
    <ChunkOutlet chunk={dialogHost}>
      {#snippet children({ default: DialogHost })}
        <DialogHost {exercise} ontour={showsFrame ? tour.start : null} />
      {/snippet}
    </ChunkOutlet>
  {/if}
  {#if windowKind === 'audience'}<DropAndPaste onopen={makeWayForFile} />{/if}
  <ToastMessage />
  <LiveRegion silent={router.content !== null} />
</div>

<style>
  .page {
    display: flex;
    flex-direction: column;
    height: 100dvh;
    overflow: hidden;
  }
  /* A comparison's presentation covers the bars, so they must not take the focus. */
  .page:global(.covered) > :global(:has(~ main)) {
    display: none;
  }
</style>
