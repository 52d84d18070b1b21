<script lang="ts">
  import { capitalized } from '#i18n/words';
  import t from '#texts/present';
  import { lengthOf, type AgendaStep } from './agenda';
  import { progressBarWindow } from './layout/text-size';

  /** The thin timeline of a presentation, which can span several runs and slides. Each step is a chapter, and the current one is named. */
  interface Props {
    readonly steps: readonly AgendaStep[];
    /** The index of the current step. */
    readonly at: number;
    /** The step whose question is on screen, or null. */
    readonly askedFor: number | null;
    /** A longer presentation shows this many steps around the current one. */
    readonly most?: number;
    readonly onjump: (at: number, to: 'step' | 'question') => void;
  }
  const { steps, at, askedFor, most = 20, onjump }: Props = $props();

  const { from, to } = $derived(
    progressBarWindow({ total: steps.length, current: at, room: most }),
  );

  function nameOf({ name, isAsked, isHidden = false }: AgendaStep, index: number): string {
    if (isAsked && (index > at || isHidden)) return capitalized(t().answer);
    return isHidden ? t().hiddenStep(index + 1) : name;
  }
</script>

<ol class="bare" aria-label={t().stepsName}>
  {#each steps.slice(from, to) as step, place (step.key)}
    {const index = $derived(from + place)}
    {const name = $derived(nameOf(step, index))}
    {const isCurrent = $derived(index === at && askedFor === null)}
    <li
      class={{ reached: index <= at, begins: step.begins !== null && place > 0 }}
      style:flex-grow={lengthOf(step)}
    >
      {#if step.isAsked}
        <button
          type="button"
          class="question"
          aria-label={t().questionBeforeStep(index + 1)}
          aria-current={askedFor === index ? 'step' : undefined}
          onclick={() => {
            onjump(index, 'question');
          }}
        >
          ?
        </button>
      {/if}
      <button
        type="button"
        class="step"
        aria-current={isCurrent ? 'step' : undefined}
        aria-label={name}
        title={step.begins ?? name}
        onclick={() => {
          onjump(index, 'step');
        }}
      >
        {#if isCurrent}<span>{name}</span>{/if}
      </button>
    </li>
  {/each}
</ol>

<style>
  ol {
    --font: max(var(--progress-min-font, 0px), 20 * var(--u));
    --size: max(24px, 30 * var(--u));
    position: relative;
    display: flex;
    gap: calc(4 * var(--u));
    height: calc(var(--size) + 1.2 * var(--font));
    padding-inline: calc(12 * var(--u));
  }
  li {
    display: flex;
    flex-basis: 0;
    height: var(--size);
    color: var(--ink2);
  }
  .begins {
    margin-left: calc(16 * var(--u));
  }
  .reached {
    --fill: var(--accent);
    color: var(--accent);
  }
  button {
    min-width: 24px;
    min-height: 0;
    padding: 0;
    border: 0;
    background: none;
    color: inherit;
    font-size: var(--font);
    font-weight: 700;
    line-height: 1.2;
  }
  .step {
    flex: 1;
  }
  .step::before {
    content: '';
    display: block;
    height: max(4px, 7 * var(--u));
    border-radius: var(--size);
    background: var(--fill, var(--wire));
  }
  .step[aria-current]::before {
    height: max(8px, 13 * var(--u));
  }
  span {
    position: absolute;
    inset: auto calc(12 * var(--u)) 0;
    overflow: clip;
    color: var(--ink2);
    font-weight: 500;
    text-align: left;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
</style>
