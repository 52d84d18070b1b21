<script lang="ts">
  import { onMount } from 'svelte';
  import { isVote } from '#app/show/cues/cue';
  import { CuedDocument, type CueSubject } from '#app/show/cues/document.svelte.ts';
  import { foreign } from '#base/i18n/format';
  import t from '#texts/pictures';
  import { isOwn } from '#worker/protocol/run-kind';
  import { getRunContext } from '../../run/context';
  import LinkWarning from '../../ui/LinkWarning.svelte';
  import { whyUnsendable } from '../share/outgoing';
  import { isAnswer, nextPart, printedCues, type HandoutPart } from './handout-parts';
  import HandoutFigure from './HandoutFigure.svelte';
  import HandoutHeader from './HandoutHeader.svelte';
  import HandoutLinks from './HandoutLinks.svelte';
  import HandoutSlide from './HandoutSlide.svelte';

  /** A document for printing: its slides as sections, and its other cues as figures. Speaker notes stay out. */
  const { subject }: { subject: CueSubject } = $props();
  const { session, simulator } = getRunContext();
  /** Figures of a user's run that are drawn at once. A longer run continues on request. */
  const BATCH = 60;

  let document = $state.raw<CuedDocument>();
  let parts = $state.raw<readonly HandoutPart[]>([]);
  let showsAnswers = $state(true);
  let isLoading = $state(true);
  let failure = $state<string[]>([]);
  let opening: Promise<CuedDocument>;
  let isLeft = false;
  const cues = $derived(printedCues(document?.cues ?? []));
  const runs = $derived(cues.flatMap((cue) => ('run' in cue && !isOwn(cue.run) ? cue.run : [])));

  async function loadMore(): Promise<void> {
    isLoading = true;
    try {
      document = await opening;
      const last = (parts.at(-1)?.number ?? 0) + (isOwn(document.run) ? BATCH : Infinity);
      while ((parts.at(-1)?.number ?? 0) < last) {
        const part = isLeft ? null : await nextPart(document, parts);
        if (part === null) break;
        parts = [...parts, part];
      }
    } catch (error) {
      failure = [error instanceof Error ? error.message : String(error)];
    }
    isLoading = false;
  }

  onMount(() => {
    opening = whyUnsendable(session, () => subject).then((unsendable) => {
      if (unsendable !== null) throw new Error(unsendable.reason);
      return CuedDocument.open(simulator, subject);
    });
    void loadMore();
    return () => {
      isLeft = true;
      opening.then((opened) => opened.close()).catch(() => undefined);
    };
  });
</script>

<article aria-busy={isLoading}>
  {#if document !== undefined}
    <HandoutHeader
      title={document.title}
      lang={document.run ? foreign(document.run.language) : undefined}
      hasQuestions={cues.some(isVote)}
      {isLoading}
      bind:showsAnswers
    />
  {/if}
  {#if runs.length > 0 || cues.some(({ kind }) => kind === 'slide')}<LinkWarning />{/if}
  {#each [...(document?.problems ?? []), ...failure] as problem (problem)}
    <p class="card callout" role="alert">{problem}</p>
  {/each}
  {#each
    parts.filter(({ cue }) => showsAnswers || !isAnswer(cue)) as { cue, scene, number } (cue.key)
  }
    {#if cue.kind === 'slide'}
      <HandoutSlide slide={cue.slide} title={document?.title ?? ''} />
    {:else}
      <HandoutFigure {cue} {scene} {number} />
    {/if}
  {/each}
  {#if !isLoading && parts.length < cues.length}
    <button type="button" onclick={loadMore}>{t().moreSteps(cues.length - parts.length)}</button>
  {/if}
  <HandoutLinks {runs} />
</article>

<style>
  @media print {
    button,
    p {
      display: none;
    }
  }
</style>
