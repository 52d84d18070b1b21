<script lang="ts">
  import { embed as t } from '../../features/embed/messages/embed';
  import { foreign } from '../../../i18n/format';
  import { common } from '../../ui/messages/common';
  import { captionText } from '../../drawing/layout';
  import type { RunInfo } from '../../../worker/protocol';
  import { longest } from './longest';
  import type { Embedding } from './embedding.svelte';
  import { getRunContext } from '../../run/context';

  /**
   * The caption: a step's headline and explanation, or else an event's sentence. Without a panel, the explanation of a
   * selection goes below it. Room is kept for the longest texts of the run, so nothing else moves.
   */
  const { embedding, run }: { embedding: Embedding; run: RunInfo } = $props();
  const { session, narrative, caption } = getRunContext();
  const narrates = $derived(!embedding.has('panel'));
  const narrated = $derived(session.selection.kind === 'frame');
  const own = $derived(caption.step === null ? null : captionText(caption.text));
  /** Under one of a step's earlier events, its narration says where the step leads. */
  const ahead = $derived(
    narrative.step !== null && narrative.index < narrative.step.frame ? narrative.step.text : null,
  );
  const narration = $derived(
    narrated
      ? (own?.explanation ?? ahead ?? '')
      : (session.selectedAnswer?.whyNot ?? session.selectedAnswer?.sentence ?? ''),
  );
  const isAhead = $derived(narrated && own === null && ahead !== null);
  const texts = $derived(run.beats.map(({ text }) => text ?? ''));
  const sentences = $derived(
    longest([
      ...embedding.sentences.flatMap(({ sentence, headline }) => [sentence, headline ?? '']),
      ...texts.map((text) => `${common().endOfStepLabel} ${captionText(text).headline}`),
    ]),
  );
  const narrations = $derived(longest(texts));
</script>

<section class="sentence" aria-label={t().sentence}>
  <div class="room">
    <p class="frame">
      {#if caption.isAhead}<span class="ahead">{common().endOfStepLabel}</span>{/if}
      <span data-testid="sentence" lang={own === null ? undefined : foreign(run.language)}>
        {own?.headline ?? caption.text}
      </span>
    </p>
    {#each sentences as sentence, at (at)}
      <p class="frame ruler" aria-hidden="true">{sentence}</p>
    {/each}
  </div>
  {#if narrates}
    <div class="room">
      <p class="narration" data-testid="narration">
        {#if isAhead}{common().endOfStepLabel}{/if}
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
  .ahead {
    color: var(--ink2);
    font-weight: 400;
  }
  .narration {
    color: var(--ink2);
    font-size: clamp(14px, 1.5vw, 17px);
    line-height: 1.35;
  }
</style>
