<script lang="ts">
  import { foreign } from '#base/i18n/format';
  import { labelOf } from '#documents/lessons/grading';
  import type { ProbeValue } from '#documents/lessons/scenario';
  import type { QuestionInfo } from '#analysis/reports/index';
  import type { RunInfo } from '#worker/protocol/index';
  import BreakableName from '../../ui/BreakableName.svelte';
  import { gestureOf } from './layout/guess';
  import t from '#texts/lesson';

  interface Props {
    readonly run: RunInfo;
    readonly question: QuestionInfo;
    /** Whether a stage that takes guesses is in view. */
    readonly hasStage: boolean;
    /** The brokers that are marked there. */
    readonly marked?: readonly number[];
    readonly onguess?: (answer: ProbeValue) => void;
  }
  const { run, question, hasStage, marked = [], onguess }: Props = $props();
  const gesture = $derived(hasStage ? gestureOf(question.about) : null);
</script>

<h2>
  <span class="kicker">{t().predictLead}</span>
  <span lang={foreign(run.language)}>{question.ask}</span>
</h2>
<div class="choices inline">
  {#if marked.length > 0}
    <button type="button" class="primary" onclick={() => onguess?.(marked)}>
      {t().confirmButton(labelOf(question.about, marked))}
    </button>
  {:else}
    {#if gesture !== null}
      <span class="hint muted" aria-hidden="true">
        {t()[`${gesture}Hint`]}
      </span>
    {/if}
    {#each question.choices as { answer, label }, index (index)}
      <button type="button" onclick={() => onguess?.(answer)}>
        <BreakableName text={label} />
      </button>
    {/each}
  {/if}
</div>

<style>
  h2 {
    --headline: calc(var(--reading) + 2px);
    margin: 0 0 var(--space-2);
    font-size: var(--text-xl);
    line-height: 1.3;
  }
  .choices {
    row-gap: var(--space-1);
  }
  .hint {
    flex-basis: 100%;
    line-height: 1.2;
  }
  .choices button {
    flex: 1 1 auto;
    min-width: 64px;
    min-height: max(38px, var(--row-height));
    border-color: var(--accent);
    font-size: var(--text-m);
    font-weight: 600;
  }
  .choices button:not(.primary) {
    background: var(--page);
  }
  @media (width < 1024px) {
    h2 {
      font-size: var(--text-l);
    }
  }
  @media (width < 700px) and (height < 720px), (height < 560px) {
    h2 {
      --headline: var(--text-s);
      margin-bottom: var(--space-1);
    }
    .kicker {
      display: inline;
    }
    .choices button {
      font-size: var(--text-xs);
    }
  }
</style>
