<script lang="ts">
  import type { Internal } from '../../../core/internals';
  import { foreign } from '../../../i18n/format';
  import type { Language } from '../../../i18n/messages';
  import { paragraph } from '../../../i18n/words';
  import { captionText, clockText } from '../../drawing/layout';
  import { answerLine, letterOf } from '../../../present/stops';
  import { pictures as t } from './messages/pictures';
  import Slide from './Slide.svelte';
  import type { LoadedFigure } from './slide-moments';

  /** One step or frame of a handout. */
  interface Props {
    readonly figure: LoadedFigure;
    readonly number: number;
    readonly internals: readonly Internal[];
    readonly language: Language;
    readonly showsAnswers: boolean;
  }
  const { figure, number, internals, language, showsAnswers }: Props = $props();
  const { step, question, asked, charted, moment } = $derived(figure);
</script>

{#if question !== undefined && asked !== null}
  <!-- Any later figure could give the answer away, so a question ends its page. -->
  <section data-testid="handout-question">
    <Slide
      moment={asked}
      charted={null}
      {internals}
      caption={null}
      theme="light"
      description={asked.frame.sentence}
    />
    <h3 lang={foreign(language)}>{number}. {question.ask}</h3>
    <ul class="inline" lang={foreign(language)}>
      {#each question.choices as { label }, choice (choice)}<li>
          <span aria-hidden="true">○</span> <b>{letterOf(choice)}</b>
          {label}
        </li>{/each}
    </ul>
    <p class="page-end muted">{t().guessFirst}</p>
  </section>
{/if}
{#if question === undefined || showsAnswers}
  <figure>
    <Slide
      {moment}
      {charted}
      {internals}
      caption={null}
      theme="light"
      description={charted === null
        ? moment.frame.sentence
        : paragraph([charted.tryIt.question, charted.tryIt.result.headline])}
    />
    <figcaption lang={foreign(language)}>
      {#if step === null}
        {@const { headline, explanation } = captionText(moment.frame.sentence)}
        <h3>{number}. {headline}</h3>
        <p>
          <span class="time muted">
            {clockText(moment.frame.view.nowMs - moment.frame.startMs, false)}
          </span>
          {explanation}
        </p>
      {:else}
        <h3>{number}. {step.name}</h3>
        {#if question !== undefined}
          <p class="muted">{question.ask} <b>{answerLine(question)}</b></p>
        {/if}
        <p>{step.text ?? (moment.frame.summary ?? moment.frame).sentence}</p>
      {/if}
    </figcaption>
  </figure>
{/if}

<style>
  section {
    break-after: page;
  }
  @media screen {
    .page-end {
      min-height: 40vh;
      margin-top: var(--space-3);
      border-bottom: 1px dashed var(--ink3);
    }
  }
  figure,
  section {
    margin: var(--space-4) 0 var(--space-5);
    break-inside: avoid;
  }
  h3 {
    margin-top: var(--space-2);
  }
  ul {
    gap: 2px var(--space-5);
    overflow-wrap: anywhere;
  }
  .time {
    margin-right: var(--space-1);
  }
  @media print {
    /* Three steps fit a sheet of A4 or Letter. */
    figure,
    section {
      margin: var(--space-2) 0 var(--space-3);
    }
    :is(figure, section) > :global([role='img']) {
      max-width: 14cm;
    }
    h3,
    p,
    ul {
      margin-top: 2px;
      font-size: var(--text-xs);
    }
  }
</style>
