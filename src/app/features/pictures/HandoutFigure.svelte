<script lang="ts">
  import { foreign } from '#i18n/format';
  import type { Language } from '#i18n/languages';
  import { paragraph } from '#i18n/words';
  import { answerLine } from '#cues/stops';
  import HandoutChoices from './HandoutChoices.svelte';
  import Slide from './Slide.svelte';
  import type { LoadedFigure } from './slide-moments';

  /** One step of a handout. */
  interface Props {
    readonly figure: LoadedFigure;
    readonly number: number;
    readonly language: Language;
    readonly showsAnswers: boolean;
  }
  const { figure, number, language, showsAnswers }: Props = $props();
  const { step, question, asked, charted, moment, scenarioId } = $derived(figure);
</script>

{#if question !== undefined && asked !== null}
  <HandoutChoices choices={question.choices.map(({ label }) => label)} lang={foreign(language)}>
    <Slide
      moment={asked}
      charted={null}
      {scenarioId}
      caption={null}
      theme="light"
      description={asked.frame.sentence}
    />
    <h3 lang={foreign(language)}>{number}. {question.ask}</h3>
  </HandoutChoices>
{/if}
{#if question === undefined || showsAnswers}
  <figure>
    <Slide
      {moment}
      {charted}
      {scenarioId}
      caption={null}
      theme="light"
      description={
        charted === null
          ? moment.frame.sentence
          : paragraph([charted.tryIt.question, charted.tryIt.result.headline])
      }
    />
    <figcaption lang={foreign(language)}>
      <h3>{number}. {step.name}</h3>
      {#if question !== undefined}
        <p class="muted"><bdi>{question.ask}</bdi> <b>{answerLine(question)}</b></p>
      {/if}
      <p>{step.text ?? (moment.frame.summary ?? moment.frame).sentence}</p>
    </figcaption>
  </figure>
{/if}

<style>
  figure {
    margin: var(--space-4) 0 var(--space-5);
    break-inside: avoid;
  }
  h3 {
    margin-top: var(--space-2);
  }
  @media print {
    /* Three steps fit a sheet of A4 or Letter. */
    figure {
      margin: var(--space-2) 0 var(--space-3);
    }
    figure > :global([role='img']) {
      max-width: 14cm;
    }
    h3,
    p {
      margin-top: 2px;
      font-size: var(--text-xs);
    }
  }
</style>
