<script lang="ts">
  import { capitalized } from '#i18n/words';
  import t from '#texts/present';
  import { progressBarSpace, progressBarWindow } from './layout/text-size';
  import type { AgendaStep } from './agenda';

  /**
   * The past, current and upcoming steps of a presentation. A diamond marks a question, and dashes lead to another
   * scenario. Long presentations show only some of their steps.
   */
  const {
    steps,
    at,
    askedFor,
    most = 9,
    onjump,
  }: {
    steps: readonly AgendaStep[];
    /** The index of the current step. */
    at: number;
    /** The step whose question is on screen, or null. */
    askedFor: number | null;
    /** The maximum number of steps shown. */
    most?: number;
    onjump: (at: number, to: 'step' | 'question') => void;
  } = $props();

  const names = $derived(steps.map(({ name }) => name));
  const room = $derived(Math.min(most, progressBarSpace(names)));
  const part = $derived(progressBarWindow({ total: steps.length, current: at, room }));
  const shown = $derived(
    steps
      .slice(part.from, part.to)
      .map((step, place) => ({ ...step, index: part.from + place, number: part.from + place + 1 })),
  );

  /** Whether a step has been shown to its end. */
  function isPassed(index: number): boolean {
    return index < at || (index === at && askedFor !== null && askedFor > at);
  }
</script>

<ol
  class={['bare', { more: part.to < steps.length, before: part.from > 0 }]}
  aria-label={t().stepsName}
>
  {#each shown as { key, index, number, name, isAsked, begins, isHidden = false } (key)}
    <li class={{ passed: index <= at && index > 0, begins: begins !== null && index > 0 }}>
      {#if isAsked}
        {const on = $derived(askedFor === index)}
        <button
          type="button"
          class={['question', { passed: index <= at || on, on }]}
          aria-label={t().questionBeforeStep(number)}
          aria-current={on ? 'step' : undefined}
          onclick={() => {
            onjump(index, 'question');
          }}
        >
          <i></i><b aria-hidden="true">?</b>
        </button>
      {/if}
      <button
        type="button"
        class={['step', { passed: isPassed(index) }]}
        aria-current={index === at && askedFor === null ? 'step' : undefined}
        aria-label={isHidden && !isAsked ? name : undefined}
        title={begins ?? undefined}
        onclick={() => {
          onjump(index, 'step');
        }}
      >
        <i></i><span>
          {isAsked && (index > at || isHidden) ? capitalized(t().answer) : isHidden ? '…' : name}
        </span>
      </button>
    </li>
  {/each}
</ol>

<style>
  ol {
    display: flex;
    --dot: calc(16 * var(--u));
  }
  li {
    position: relative;
    flex: 1 1 0;
    min-width: 0;
  }
  /* The segment of the progress bar that leads to this step. */
  li::before {
    content: '';
    position: absolute;
    left: -50%;
    width: 100%;
    top: calc(17 * var(--u));
    border-top: calc(4 * var(--u)) solid var(--socket);
    transform: translateY(-50%);
  }
  li.passed::before {
    border-color: var(--accent);
  }
  li.begins::before {
    border-top-style: dashed;
  }
  li:first-child::before {
    left: 0;
    width: 50%;
    border-color: transparent;
  }
  .before li:first-child::before {
    border-color: var(--accent);
    border-top-style: dotted;
  }
  .more li:last-child::after {
    content: '';
    position: absolute;
    left: 50%;
    width: 50%;
    top: calc(17 * var(--u));
    border-top: calc(4 * var(--u)) dotted var(--socket);
    transform: translateY(-50%);
  }
  button {
    border: 0;
    background: none;
    padding: 0;
    min-height: 0;
    color: var(--ink2);
    font-size: max(var(--progress-min-font, 0px), 20 * var(--u));
    line-height: 1.2;
  }
  .step {
    position: relative;
    z-index: 1;
    display: flex;
    flex-direction: column;
    align-items: center;
    width: 100%;
    white-space: nowrap;
  }
  li:only-child .step {
    white-space: normal;
  }
  .step i {
    width: var(--dot);
    height: var(--dot);
    margin: calc(9 * var(--u)) 0;
    border: calc(2.5 * var(--u)) solid var(--ink3);
    border-radius: 50%;
    background: var(--page);
  }
  .step.passed i {
    border-color: var(--accent);
    background: var(--accent);
  }
  .step[aria-current] i {
    width: calc(26 * var(--u));
    height: calc(26 * var(--u));
    margin: calc(4 * var(--u)) 0;
    border: calc(5 * var(--u)) solid var(--accent);
    background: radial-gradient(var(--accent) 38%, var(--page) 42%);
  }
  .step[aria-current] span {
    color: var(--accent);
    font-weight: 700;
  }
  .question {
    position: absolute;
    z-index: 2;
    left: 0;
    top: calc(17 * var(--u));
    width: max(24px, 30 * var(--u));
    height: max(24px, 30 * var(--u));
    transform: translate(-50%, -50%);
    display: grid;
    place-items: center;
  }
  /* The first step has no segment before it. */
  li:first-child .question {
    left: calc(20 * var(--u));
  }
  .question i {
    position: absolute;
    width: calc(21 * var(--u));
    height: calc(21 * var(--u));
    transform: rotate(45deg);
    border: calc(2.5 * var(--u)) solid var(--ink3);
    background: var(--page);
  }
  .question b {
    font-weight: 700;
    position: relative;
    font-size: max(var(--progress-min-font, 0px), 20 * var(--u));
    line-height: 1;
  }
  .question.passed i {
    border-color: var(--accent);
  }
  .question.passed b {
    color: var(--accent);
  }
  .question.on i {
    background: var(--accent);
  }
  .question.on b {
    color: var(--on-accent);
  }
</style>
