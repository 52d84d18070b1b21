<script lang="ts">
  import { misconceptions } from '../../../lessons/misconceptions';
  import { lesson as t } from './messages/lesson';
  import { foreign } from '../../../i18n/format';
  import type { Language } from '../../../i18n/messages';
  import { tick } from 'svelte';
  import type { QuestionInfo } from '../../../worker/protocol';

  const {
    question,
    language,
    chosen,
    onchoose,
    onforget,
    onreveal,
  }: {
    question: QuestionInfo;
    /** The language of its words. */
    language: Language;
    chosen: number | null;
    onchoose: (choice: number) => void;
    onforget: () => void;
    onreveal: () => void;
  } = $props();
  const isRight = $derived(chosen === question.right);
  const because = $derived(chosen === null ? null : (question.choices[chosen]?.ifOnly ?? null));

  let choices = $state<HTMLElement>();
  let after = $state<HTMLElement>();

  /** What was pressed is then disabled or gone: the focus goes on to what can be pressed next. */
  async function choose(choice: number): Promise<void> {
    onchoose(choice);
    await tick();
    after?.querySelector('button')?.focus({ preventScroll: true });
  }

  async function forget(): Promise<void> {
    onforget();
    await tick();
    choices?.querySelector('button')?.focus({ preventScroll: true });
  }

  /** On a laptop the verdict may stand below the edge of the panel. */
  function reveal(node: HTMLElement): void {
    node.scrollIntoView({ block: 'nearest' });
  }
  const belief = $derived(question.corrects === null ? null : misconceptions[question.corrects]);
</script>

<section id="prediction" class="card" aria-labelledby="prediction-title">
  <h3 id="prediction-title">{t().predictBeforeYouGo}</h3>
  <p lang={foreign(language)}>{question.ask}</p>
  <div class="choices" bind:this={choices}>
    {#each question.choices as choice, index (index)}
      <button
        type="button"
        class:right={chosen !== null && index === question.right}
        class:wrong={chosen === index && !isRight}
        aria-pressed={chosen === index}
        disabled={chosen !== null}
        onclick={() => {
          void choose(index);
        }}
      >
        {#if chosen !== null && index === question.right}<span aria-hidden="true">✓ </span>{/if}
        {#if chosen === index && !isRight}<span aria-hidden="true">✗ </span>{/if}
        {choice.label}
      </button>
    {/each}
  </div>
  <div role="status" class="verdict" {@attach chosen === null ? null : reveal}>
    {#if chosen !== null}
      <p>
        {#if isRight}<b class="ok">{t().right}</b>{:else}<b class="bad">{t().notSo}</b>
          {t().theModelSays(question.choices[question.right]?.label ?? '')}{/if}
        {#if !isRight && because !== null}{t().itWouldBeSo(
            because,
            because.endsWith('.') ? '' : '.',
          )}{/if}
      </p>
      {#if belief !== null}
        <p class="belief">
          <span><b>{t().oftenBelieved}</b> “{belief.claim}”</span>
          <span><b>{t().inKafka}</b> {belief.right}</span>
        </p>
      {/if}
      <p class="after" bind:this={after}>
        <button type="button" class="primary" onclick={onreveal}>{t().seeItHappen}</button>
        <button type="button" onclick={forget}>{t().askAgain}</button>
      </p>
    {/if}
  </div>
</section>

<style>
  .card {
    border: 1px solid var(--line2);
    border-radius: 8px;
    padding: 7px 12px 8px;
  }
  h3 {
    margin: 0 0 4px;
    font-size: 14px;
  }
  p {
    margin: 0;
    color: var(--ink2);
    font-size: 13px;
  }
  .choices {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
    margin-top: 6px;
  }
  .choices button {
    flex: 1 1 auto;
    font-family: var(--mono);
    color: var(--ink);
  }
  .choices button:disabled {
    opacity: 1;
    cursor: default;
  }
  .right {
    border-color: var(--ok);
    background: var(--ok-bg);
  }
  .wrong {
    border-color: var(--bad);
    background: var(--bad-bg);
  }
  .verdict p {
    margin-top: 8px;
  }
  .belief {
    display: flex;
    flex-direction: column;
    gap: 4px;
    border-left: 3px solid var(--line2);
    padding-left: 10px;
    overflow-wrap: anywhere;
  }
  .belief b {
    color: var(--ink);
  }
  .after {
    display: flex;
    gap: 8px;
  }
  .ok {
    color: var(--ok);
  }
  .bad {
    color: var(--bad);
  }
</style>
