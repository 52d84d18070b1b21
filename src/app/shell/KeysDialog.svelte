<script lang="ts">
  import { shellDialogs as t } from './messages/shell-dialogs';
  import { common } from '../ui/messages/common';
  import { contentPages } from '../ui/routes/content-pages';
  import Dialog from '../ui/Dialog.svelte';
  import MarkList from '../features/stage/MarkList.svelte';

  const {
    modelId,
    onclose,
    ontour,
  }: {
    modelId: string | null;
    onclose: () => void;
    /** Begins the tour of the page; null where there is nothing to tour. */
    ontour: (() => void) | null;
  } = $props();
  const KEYS = $derived([
    ['← →', t().oneFrameBackOr],
    ['Shift ← →, PageUp PageDown, .', t().previousOrNextBeat],
    ['Home End', t().firstOrLastFrame],
    [t().space, t().playOrPause],
    [t().to, t().speedTimes],
    ['r', t().letTheClockRun],
    ['e', t().letItRunTo],
    ['u', t().letItRunUntil],
    ['Ctrl+Z', t().takeTheNewestCommand],
    ['Ctrl+Shift+Z', t().giveItAgain],
    ['b', t().startABranchAfter],
    ['w', t().whyThisFrameOr],
    ['n', t().notesOfTheScenario],
    ['s', t().stageOrSpaceTime],
    ['/', t().giveACommandBy],
    ['v', t().videoMakeAFilm],
    ['p', t().presentStageSentenceAnd],
    ['← → PageUp PageDown, .', t().presentingOneBeatOr],
    ['b', t().presentingBlackScreen],
    [t().zTo, t().presentingZoomToA],
    ['l', t().presentingHeldLaserDot],
    ['o', t().presentingThePresentersWindow],
    ['n', t().presentingNotes],
    ['f', t().presentingFullScreen],
    ['c', t().compareVersionsOfKafka],
    ['?', t().thisSheet],
    ['Esc', t().closeWhatIsOpen],
  ] as const);
</script>

<Dialog title={modelId === null ? t().keys : t().keysAndMarks} {onclose}>
  <dl>
    {#each KEYS as [keys, what] (what)}
      <dt>
        {#each keys.split(/(, | to )/) as part, index (index)}
          {#if part === ', ' || part === ' to '}{part === ', ' ? part : t().between}{:else}
            {#each part.split(' ') as key, place (place)}<kbd>{key}</kbd>{/each}
          {/if}
        {/each}
      </dt>
      <dd>{what}</dd>
    {/each}
  </dl>
  {#if ontour !== null}
    <p><button type="button" onclick={ontour}>{t().tourOfThePage}</button></p>
  {/if}
  <p>
    {t().toRead}
    {#each contentPages() as { page, title }, place (page)}
      {place > 0 ? ' · ' : ''}<a href={`#/${page}`}>{title}</a>
    {/each}
    (<kbd>←</kbd> <kbd>→</kbd> <kbd>{t().home}</kbd> <kbd>{t().end}</kbd>
    {t().stepThroughAComparison}
  </p>
  {#if modelId !== null}
    <h3>{common().legend}</h3>
    <MarkList {modelId} />
  {/if}
</Dialog>

<style>
  h3 {
    font-size: 14px;
    margin: 16px 0 6px;
  }
  kbd + kbd {
    margin-left: 4px;
  }
  dl {
    display: grid;
    grid-template-columns: auto 1fr;
    gap: 6px 16px;
    margin: 0;
    font-size: 13px;
  }
  p {
    margin: 14px 0 0;
    font-size: 13px;
    line-height: 1.8;
  }
  a {
    color: var(--accent);
  }
  dd {
    margin: 0;
    color: var(--ink2);
  }
</style>
