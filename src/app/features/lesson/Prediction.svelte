<script lang="ts">
  import { tick, untrack, type Snippet } from 'svelte';
  import { misconceptionOf } from '../../../content/misconceptions';
  import { foreign } from '../../../i18n/format';
  import type { Language } from '../../../i18n/messages';
  import type { QuestionInfo } from '../../../worker/protocol';
  import { getRunContext } from '../../run/context';
  import { captionText } from '../../drawing/layout';
  import BreakableName from '../../ui/BreakableName.svelte';
  import { lesson as t } from './messages/lesson';

  interface Props {
    readonly question: QuestionInfo;
    /** The language of the question. */
    readonly language: Language;
    /** What has happened so far. It is shown above the question, and makes way for the verdict. */
    readonly context?: Snippet;
    /** The id of the button that plays on. Without one, the verdict has a button of its own. */
    readonly nextButtonId?: string;
    /** False in an iframe, where scrolling to the question would scroll the host page. */
    readonly revealsAnswers?: boolean;
    /** Makes this a copy that is only measured, with a fixed choice or none. */
    readonly sample?: { readonly choice: number | null };
  }
  const {
    question,
    language,
    context,
    nextButtonId,
    revealsAnswers = true,
    sample,
  }: Props = $props();
  const { session, player, predictions } = getRunContext();
  const chosen = $derived((sample ?? predictions).choice);
  const isRight = $derived(chosen === question.right);
  const assumption = $derived(chosen === null ? null : (question.choices[chosen]?.ifOnly ?? null));
  /** What happens, as the caption after the question says it. */
  const outcome = $derived(
    captionText(session.run?.beats.find(({ step }) => step === question.step)?.text ?? ''),
  );
  const misconception = $derived(
    question.corrects === null ? null : misconceptionOf(question.corrects),
  );
  let card = $state<HTMLElement>();

  /** The pressed button disappears, so the focus moves on to the one that is needed next. */
  async function focusNext(id?: string): Promise<void> {
    await tick();
    const button = id === undefined ? card?.querySelector('button') : document.getElementById(id);
    button?.focus({ preventScroll: true });
    card?.scrollIntoView({ block: 'nearest' });
  }

  /** In a low caption, the answers may be below its edge. A page that scrolls as a whole stays where it is. */
  function revealAnswers(node: HTMLElement): (() => void) | undefined {
    if (nextButtonId === undefined || !revealsAnswers || untrack(() => player.dragging))
      return undefined;
    const request = requestAnimationFrame(() => {
      if (document.documentElement.scrollHeight <= innerHeight)
        node.scrollIntoView({ block: 'nearest' });
    });
    return () => {
      cancelAnimationFrame(request);
    };
  }
</script>

<section
  id={sample === undefined ? 'prediction' : undefined}
  aria-label={t().predictionRegion}
  bind:this={card}
>
  {#if chosen === null}
    {@render context?.()}
    <div class="question" {@attach revealAnswers}>
      <h2>
        <span class="lead">{t().predictLead}</span>
        <span lang={foreign(language)}>{question.ask}</span>
      </h2>
      <div class="choices">
        {#each question.choices as choice, index (index)}
          <button
            type="button"
            onclick={() => {
              predictions.choose(index);
              void focusNext(nextButtonId);
            }}
          >
            <BreakableName text={choice.label} />
          </button>
        {/each}
      </div>
    </div>
  {/if}
  <div role="status">
    {#if chosen !== null}
      <p>
        <b class={isRight ? 'right' : 'wrong'}>{isRight ? t().correct : t().incorrect}</b>
        <b>{t().correctAnswer(question.choices[question.right]?.label ?? '')}</b>
        {#if !isRight}
          <span lang={foreign(language)}>
            {outcome.headline}
            <!-- A correction explains the same, and the caption has no room for both. -->
            {misconception === null ? outcome.explanation : ''}
          </span>
        {/if}
        {#if misconception !== null}<b>{t().correctionLead}</b> {misconception.right}{/if}
      </p>
      <p class="belief">
        {#if !isRight && assumption !== null}{t().assumes(assumption)}{/if}
        {#if misconception !== null}<b>{t().misconceptionLead}</b> “{misconception.belief}”{/if}
        {#if nextButtonId === undefined}
          <button
            type="button"
            class="primary"
            onclick={() => {
              player.seek(question.answeredAt);
            }}
          >
            {t().showOutcomeButton}
          </button>
        {/if}
        <button
          type="button"
          onclick={() => {
            predictions.reset();
            void focusNext();
          }}
        >
          {t().answerAgainButton}
        </button>
      </p>
    {/if}
  </div>
</section>

<style>
  .question {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 4px 14px;
    margin-top: 4px;
  }
  h2 {
    margin: 0;
    font-size: 17px;
    font-weight: 600;
    line-height: 1.3;
  }
  .lead {
    color: var(--accent);
  }
  .choices {
    display: flex;
    flex-wrap: wrap;
    gap: 6px 8px;
  }
  .choices button {
    min-width: 64px;
    border-color: var(--accent);
    font-size: 15px;
    font-weight: 600;
  }
  p {
    margin: 0;
    font-size: 15px;
    line-height: 1.3;
  }
  .belief button {
    margin-left: 6px;
    padding-block: 2px;
  }
  .right {
    color: var(--ok);
  }
  .wrong {
    color: var(--bad);
  }
  .belief {
    color: var(--ink2);
  }
  @media (width < 1024px) {
    h2 {
      font-size: 16px;
    }
    .choices,
    .choices button {
      flex: 1 1 auto;
    }
  }
</style>
