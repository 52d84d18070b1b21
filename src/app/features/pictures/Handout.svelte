<script lang="ts">
  import { untrack } from 'svelte';
  import { foreign } from '../../../i18n/format';
  import type { RunInfo, StepInfo } from '../../../worker/protocol';
  import { getRunContext } from '../../run/context';
  import type { Moment } from '../../run/moment';
  import { lessonEnding } from '../lesson/messages/lesson-ending';
  import { answerLine } from '../present/stops';
  import { pictures as t } from './messages/pictures';
  import Slide from './Slide.svelte';
  import { slideMoments } from './slide-moments';

  /** Every step of a run as a figure with its narration, for printing. */
  const { run }: { run: RunInfo } = $props();
  const { session, detail } = getRunContext();
  /** Figures that are drawn at once. A longer run continues on request. */
  const BATCH = 60;

  let figures = $state.raw<readonly { step: StepInfo; moment: Moment }[]>([]);
  let isLoading = $state(false);
  const remaining = $derived(run.beats.length - figures.length);
  const takeaway = $derived(run.isOwn ? undefined : run.conclusion?.takeaway);

  async function loadMore(): Promise<void> {
    const moments = slideMoments(session, run);
    const { generation } = session;
    isLoading = true;
    await session.attempt(async () => {
      for (const step of run.beats.slice(figures.length, figures.length + BATCH)) {
        if (session.generation !== generation) return;
        const moment = await moments.at(step.frame);
        figures = [...figures, { step, moment }];
      }
    });
    isLoading = false;
  }
  void untrack(loadMore);
</script>

<article aria-busy={isLoading}>
  <header>
    <h2 lang={foreign(run.language)}>{run.title}</h2>
    <button
      type="button"
      class="primary"
      disabled={isLoading}
      onclick={() => {
        print();
      }}>{t().print}</button
    >
  </header>
  {#if run.beats.length === 0}<p>{t().noSteps}</p>{/if}
  {#each figures as { step, moment }, index (index)}
    {@const question = run.questions.find(({ answeredAt }) => answeredAt === step.frame)}
    <figure>
      <Slide
        {moment}
        internals={detail.internals}
        caption={null}
        theme="light"
        description={moment.frame.sentence}
      />
      <figcaption lang={foreign(run.language)}>
        <h3>{index + 1}. {step.name}</h3>
        {#if question !== undefined}
          <p class="question">{question.ask} <b>{answerLine(question)}</b></p>
        {/if}
        <p>{step.text ?? moment.frame.sentence}</p>
      </figcaption>
    </figure>
  {/each}
  {#if !isLoading && remaining > 0}
    <button type="button" onclick={() => void loadMore()}>{t().moreSteps(remaining)}</button>
  {:else if remaining === 0 && takeaway !== undefined}
    <p class="takeaway">{lessonEnding().takeaway(takeaway)}</p>
  {/if}
</article>

<style>
  header {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 16px;
  }
  h2 {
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
  .question {
    color: var(--ink2);
  }
  .takeaway {
    font-weight: 600;
  }
  @media print {
    :global(main:has(> article)) > :global(h1),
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
    p {
      margin-top: 2px;
      font-size: 10pt;
    }
  }
</style>
