<script lang="ts">
  import { embed as t } from '../../features/embed/messages/embed';
  import { foreign } from '../../../i18n/format';
  import { common } from '../../ui/messages/common';
  import type { Moment } from '../../run/moment';
  import type { RunInfo } from '../../../worker/protocol';
  import { longest } from './longest';
  import type { Embedding } from './embedding.svelte';
  import { getRunContext } from '../../run/context';

  /**
   * The sentence of the frame and, where no panel says it, the narration of its beat, or why what is selected is as it
   * is. Room is kept for the longest of the run: nothing else moves from frame to frame.
   */
  const { embedding, run, moment }: { embedding: Embedding; run: RunInfo; moment: Moment } =
    $props();
  const { session, narrative } = getRunContext();
  const { step } = $derived(narrative);
  const narrated = $derived(session.selection.kind === 'frame');
  const narration = $derived(
    narrated ? (step?.text ?? '') : (session.selectedAnswer?.sentence ?? ''),
  );
  /** The narration tells of the whole step, also under its earlier frames. */
  const isAhead = $derived(narrated && step !== null && moment.frame.index < step.frame);
  const narrates = $derived(!embedding.has('panel'));
  const sentences = $derived(longest(embedding.sentences.map(({ sentence }) => sentence)));
  const narrations = $derived(longest(run.beats.map(({ text }) => text ?? '')));
</script>

<section class="sentence" aria-label={t().sentence}>
  <div class="room">
    <p class="frame" data-testid="sentence">
      {moment.frame.sentence}
    </p>
    {#each sentences as sentence, at (at)}
      <p class="frame ruler" aria-hidden="true">{sentence}</p>
    {/each}
  </div>
  {#if narrates}
    <div class="room">
      <p class="narration" data-testid="narration">
        {#if isAhead && narration !== ''}{common().endOfStepLabel}{/if}
        <span lang={narrated ? foreign(run.language) : undefined}>{narration}</span>
      </p>
      {#each narrations as text, at (at)}
        <p class="narration ruler" aria-hidden="true">{common().endOfStepLabel} {text}</p>
      {/each}
    </div>
  {/if}
</section>

<style>
  .sentence {
    display: flex;
    flex-direction: column;
    gap: 2px;
    padding: 8px 14px;
    border-top: 1px solid var(--line);
    background: var(--surface);
  }
  /* All that may stand here lies in one cell, which is as high as the highest. */
  .room {
    display: grid;
  }
  .room > p {
    grid-area: 1 / 1;
    margin: 0;
    overflow-wrap: anywhere;
  }
  .ruler {
    visibility: hidden;
  }
  .frame {
    font-size: clamp(15px, 1.8vw, 20px);
    font-weight: 600;
    line-height: 1.3;
  }
  .narration {
    color: var(--ink2);
    font-size: clamp(14px, 1.5vw, 17px);
    line-height: 1.35;
  }
</style>
