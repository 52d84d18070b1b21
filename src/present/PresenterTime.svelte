<script lang="ts">
  import { present as t } from './messages/present';
  import { onMount } from 'svelte';
  import { clockText } from './agenda';
  import type { Presentation } from './presentation.svelte';

  /** The elapsed time, the target length, and when the current step should end. */
  const {
    presentation,
    until,
  }: {
    presentation: Presentation;
    /** In ms of the presentation; Infinity outside the plan. */ until: number;
  } = $props();
  let now = $state(Date.now());
  const LOOK_MS = 500;
  const passed = $derived(now - presentation.startedAt);
  const late = $derived(passed > until);

  onMount(() => {
    const timer = setInterval(() => {
      now = Date.now();
    }, LOOK_MS);
    return () => {
      clearInterval(timer);
    };
  });
</script>

<div class="time">
  <b data-testid="elapsed" class:late>{clockText(passed)}</b>
  <div>
    <label>
      {t().targetTimeLabel}
      <input
        type="number"
        min="1"
        max="600"
        value={presentation.targetMinutes}
        aria-label={t().targetTimeName}
        onchange={(event) => {
          presentation.setTarget(Number(event.currentTarget.value));
        }}
      />
      {t().minutesUnit}
    </label>
    <button type="button" onclick={presentation.restart}>{t().resetTimer}</button>
    {#if until < Infinity}<small>
        {(late ? t().stepOverdue : t().stepDue)(clockText(until))}
      </small>{/if}
  </div>
</div>

<style>
  .time {
    display: flex;
    align-items: center;
    gap: var(--space-3);
  }
  b {
    font: 700 32px/1 var(--mono);
  }
  .late {
    color: var(--bad);
  }
  input {
    width: 58px;
    padding: 1px var(--space-1);
    min-height: 24px;
  }
  button {
    min-height: 24px;
    padding: 1px var(--space-2);
  }
  small {
    display: block;
    margin-top: 3px;
    font-size: var(--text-xs);
    color: var(--ink2);
  }
</style>
