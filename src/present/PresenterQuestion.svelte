<script lang="ts">
  import { misconceptionOf } from '../content/misconceptions';
  import { present as t } from './messages/present';
  import type { QuestionInfo } from '../worker/protocol';
  import { letterOf } from './stops';
  import PresenterPane from './PresenterPane.svelte';

  /** A question and its answer, shown to the presenter before the audience sees it. */
  const { question, state }: { question: QuestionInfo; state: string } = $props();
  const misconception = $derived(
    question.corrects === null ? null : misconceptionOf(question.corrects),
  );
</script>

<PresenterPane label={t().question}>
  {#snippet head()}{t().question}{/snippet}
  {#snippet aside()}<span>{state}</span>{/snippet}
  <!-- A pane that scrolls must be reachable by keyboard. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="body" tabindex="0">
    <p class="ask">{question.ask}</p>
    <ol>
      {#each question.choices as choice, index (index)}
        <li class:right={index === question.right}>
          <b>{letterOf(index)}</b>
          <span>{choice.label}</span>
          {#if index === question.right}<i>{t().correctMark}</i>{/if}
        </li>
      {/each}
    </ol>
    {#if misconception !== null}
      <p class="note">{t().misconception(misconception.belief, misconception.right)}</p>
    {/if}
  </div>
</PresenterPane>

<style>
  .ask {
    margin: 0 0 6px;
    font-size: var(--text-m);
    font-weight: 700;
  }
  ol {
    list-style: none;
    display: grid;
    gap: 5px;
    margin: 0;
    padding: 0;
  }
  li {
    display: flex;
    gap: var(--space-3);
    padding: 3px 10px;
    border: 1px solid var(--line2);
    border-radius: var(--radius-m);
    overflow-wrap: anywhere;
  }
  li span {
    flex: 1;
  }
  li.right {
    border: 2px solid var(--ok);
    background: var(--ok-bg);
    font-weight: 700;
  }
  i {
    color: var(--ok);
    font-style: normal;
    white-space: nowrap;
  }
  .note {
    margin: 6px 0 0;
    color: var(--ink2);
    font-size: var(--text-xs);
  }
</style>
