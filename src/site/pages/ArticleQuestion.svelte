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
    {#each choices as { label }, index (index)}<li>
        <button type="button" aria-pressed="false" data-choice="{question.step}-{index}">
          <BreakableName text={label} />
        </button><span><BreakableName text={label} /></span>
      </li>{/each}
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
    margin-top: var(--space-6);
    padding: 14px 18px 6px;
    border-radius: var(--radius-l);
    background: var(--isr);
    font-size: 0.94em;
    break-inside: avoid;
  }
  p,
  ul {
    margin: 0 0 var(--space-2);
  }
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-2);
    margin-bottom: 0;
    padding: 0;
    list-style: none;
  }
  li button {
    min-width: 64px;
    padding: 6px 14px;
    border-color: var(--accent);
    color: var(--ink);
    font-size: var(--text-m);
    font-weight: 600;
  }
  li > span {
    display: block;
    padding: 2px var(--space-3);
    border-radius: var(--radius-m);
    background: var(--surface);
  }
  :global(html:not([data-script])) button,
  :global([data-script]) li > span {
    display: none;
  }
  li :global([aria-pressed='true']) {
    outline: 2px dashed var(--ink);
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
