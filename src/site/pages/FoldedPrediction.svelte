<script lang="ts">
  import { lesson as t } from '../../app/features/lesson/messages/lesson';
  import BreakableName from '../../app/ui/BreakableName.svelte';
  import { misconceptionOf } from '../../content/misconceptions';
  import type { QuestionInfo } from '../../worker/protocol';
  import { site } from '../messages/site';

  const { question }: { question: QuestionInfo } = $props();
  const { choices, right, corrects } = $derived(question);
</script>

<div class="prediction">
  <p><b>{t().predictLead}</b> {question.ask}</p>
  <ul>
    {#each choices as { label }, index (index)}<li><BreakableName text={label} /></li>{/each}
  </ul>
  <details>
    <summary>{site().showAnswer}</summary>
    <p><b>{t().correctAnswer(choices[right]?.label ?? '')}</b></p>
    {#if corrects !== null}
      {@const misconception = misconceptionOf(corrects)}
      <p><b>{t().misconceptionLead}</b> “{misconception.belief}”</p>
      <p><b>{t().correctionLead}</b> {misconception.right}</p>
    {/if}
  </details>
</div>

<style>
  .prediction {
    margin-top: 40px;
    padding: 14px 18px 6px;
    border-radius: 10px;
    background: var(--isr);
    font-size: 0.94em;
    break-inside: avoid;
  }
  p,
  ul {
    margin: 0 0 8px;
  }
  ul {
    margin-bottom: 0;
    padding-left: 24px;
  }
  summary {
    padding-block: 9px;
    color: var(--accent);
    font-weight: 600;
    cursor: pointer;
  }
  @media print {
    summary {
      display: none;
    }
    details::details-content {
      content-visibility: visible;
    }
  }
</style>
