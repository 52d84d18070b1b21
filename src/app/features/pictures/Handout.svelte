<script lang="ts">
  import { untrack } from 'svelte';
  import { foreign } from '../../../i18n/format';
  import type { RunInfo } from '../../../worker/protocol';
  import { getRunContext } from '../../run/context';
  import type { Moment } from '../../run/moment';
  import { captionText, clockText } from '../../drawing/layout';
  import { lessonEnding } from '../../ui/messages/lesson-ending';
  import { answerLine } from '../present/stops';
  import { handoutFigures, type HandoutFigure } from './layout/handout';
  import { pictures as t } from './messages/pictures';
  import Slide from './Slide.svelte';
  import { slideMoments } from './slide-moments';

  /** The steps or the notable frames of a run as figures with their captions, for printing. */
  const { run }: { run: RunInfo } = $props();
  const { session, detail } = getRunContext();
  /** Figures that are drawn at once. A longer run continues on request. */
  const BATCH = 60;

  let planned = $state.raw<readonly HandoutFigure[]>([]);
  let figures = $state.raw<readonly (HandoutFigure & { moment: Moment; asked: Moment | null })[]>(
    [],
  );
  let showsAnswers = $state(true);
  let isLoading = $state(false);
  const remaining = $derived(planned.length - figures.length);
  const takeaway = $derived(run.isOwn ? undefined : run.conclusion?.takeaway);

  const questionAt = (frame: number) =>
    run.questions.find(({ answeredAt }) => answeredAt === frame);

  async function loadMore(): Promise<void> {
    const moments = slideMoments(session, run);
    const { generation } = session;
    isLoading = true;
    await session.attempt(async () => {
      planned = handoutFigures(run, (await session.request({ type: 'notableFrames' })).frames);
      for (const figure of planned.slice(figures.length, figures.length + BATCH)) {
        if (session.generation !== generation) return;
        const moment = await moments.at(figure.frame);
        const question = questionAt(figure.frame);
        const asked = question === undefined ? null : await moments.at(question.askedAt);
        figures = [...figures, { ...figure, moment, asked }];
      }
    });
    isLoading = false;
  }
  void untrack(loadMore);
</script>

<article aria-busy={isLoading}>
  <header>
    <h2 lang={foreign(run.language)}>{run.title}</h2>
    {#if run.questions.length > 0}
      <label><input type="checkbox" bind:checked={showsAnswers} /> {t().showAnswers}</label>
    {/if}
    <button
      type="button"
      class="primary"
      disabled={isLoading}
      onclick={() => {
        print();
      }}>{t().print}</button
    >
  </header>
  {#each figures as { frame, step, moment: answered, asked }, index (index)}
    {@const question = questionAt(frame)}
    <!-- A step's name, picture and narration would all give its answer away. -->
    {@const moment = showsAnswers ? answered : (asked ?? answered)}
    <figure>
      <Slide
        {moment}
        internals={detail.internals}
        caption={null}
        theme="light"
        description={moment.frame.sentence}
      />
      <figcaption lang={foreign(run.language)}>
        {#if question !== undefined && !showsAnswers}
          <h3>{index + 1}. {question.ask}</h3>
          <ul>
            {#each question.choices as { label }, choice (choice)}<li>
                <span aria-hidden="true">○</span>
                {label}
              </li>{/each}
          </ul>
        {:else if step === null}
          {@const { headline, explanation } = captionText(moment.frame.sentence)}
          <h3>{index + 1}. {headline}</h3>
          <p>
            <span class="time"
              >{clockText(moment.frame.view.nowMs - moment.frame.startMs, false)}</span
            >
            {explanation}
          </p>
        {:else}
          <h3>{index + 1}. {step.name}</h3>
          {#if question !== undefined}
            <p class="question">{question.ask} <b>{answerLine(question)}</b></p>
          {/if}
          <p>{step.text ?? moment.frame.sentence}</p>
        {/if}
      </figcaption>
    </figure>
  {/each}
  {#if !isLoading && remaining > 0}
    <button type="button" onclick={() => void loadMore()}>{t().moreSteps(remaining)}</button>
  {:else if remaining === 0 && showsAnswers && takeaway !== undefined}
    <p class="takeaway">{lessonEnding().takeaway(takeaway)}</p>
  {/if}
</article>

<style>
  header {
    display: flex;
    align-items: center;
    flex-wrap: wrap;
    gap: 8px 16px;
  }
  label {
    display: flex;
    align-items: center;
    gap: 6px;
    min-height: 36px;
  }
  h2 {
    flex: 1 1 12em;
    margin: 0;
    font-size: 20px;
  }
  button {
    flex: none;
    min-height: 36px;
    padding-inline: 20px;
    font-size: 14px;
  }
  figure {
    margin: 16px 0 28px;
    break-inside: avoid;
  }
  h3 {
    margin: 8px 0 0;
    font-size: 16px;
  }
  p {
    margin: 2px 0 0;
    font-size: 15px;
    overflow-wrap: anywhere;
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 2px 24px;
    margin: 2px 0 0;
    padding: 0;
    font-size: 15px;
    list-style: none;
    overflow-wrap: anywhere;
  }
  .time {
    margin-right: 6px;
  }
  .time,
  .question {
    color: var(--ink2);
  }
  .takeaway {
    font-weight: 600;
  }
  @media print {
    :global(main:has(> article)) > :global(h1),
    label,
    button {
      display: none;
    }
    /* Three steps fit a sheet of A4 or Letter. */
    figure {
      margin: 8px 0 14px;
    }
    figure > :global([role='img']) {
      max-width: 14cm;
    }
    h3,
    p,
    ul {
      margin-top: 2px;
      font-size: 10pt;
    }
  }
</style>
