<script lang="ts">
  import { list as t } from '../library/messages/list';
  import type { ExerciseSummary } from '../../../worker/protocol';

  /** The exercise that one works on, in view while its run is open. */
  const { exercise, onstop }: { exercise: ExerciseSummary; onstop: () => void } = $props();
  const solved = $derived(exercise.solvedBy !== null);
</script>

<details class="task" open data-testid="task">
  <summary>
    <b>{t().exercise(exercise.number, exercise.title)}</b>
    {#if solved}<span class="solved">{t().solved2}</span>{/if}
  </summary>
  <p>{exercise.task}</p>
  <details>
    <summary>{t().aHint}</summary>
    <p>{exercise.hint}</p>
  </details>
  {#if solved}
    <details>
      <summary>{t().referenceAnswer}</summary>
      <p>{exercise.answer}</p>
    </details>
  {/if}
  <button type="button" onclick={onstop}>{solved ? t().done : t().putItAside}</button>
</details>

<style>
  .task {
    flex: none;
    max-height: 45%;
    overflow: auto;
    padding: 8px 16px;
    border-bottom: 1px solid var(--line);
    background: var(--isr);
    font-size: 13px;
  }
  .task > summary {
    line-height: 1.4;
  }
  summary {
    cursor: pointer;
  }
  details details {
    margin: 4px 0;
  }
  details details summary {
    color: var(--ink2);
  }
  p {
    margin: 4px 0;
  }
  .solved {
    color: var(--ok);
    font-weight: 600;
    white-space: nowrap;
  }
  button {
    margin-top: 4px;
    padding: 2px 9px;
    font-size: 12px;
  }
  @media (width < 1024px) {
    .task {
      max-height: none;
    }
    summary,
    button {
      min-height: 44px;
      align-content: center;
    }
  }
</style>
