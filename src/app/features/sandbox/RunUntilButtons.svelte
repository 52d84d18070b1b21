<script lang="ts">
  import { play as t } from './messages/play';
  import type { RunCondition } from '../../../models/kafka/commands/time';

  /** Lets the clock run until something is so; the last button asks for the rest (null). */
  const {
    onuntil,
    onheld,
  }: {
    onuntil: (until: RunCondition | null) => void;
    /** Whether one of them has the focus of the keyboard. */
    onheld?: (held: boolean) => void;
  } = $props();

  const CONDITIONS = $derived([
    [t().isrChanges, 'isrChange'],
    [t().leaderChanges, 'leaderChange'],
    [t().hwMoves, 'highWatermark'],
    [t().settled, 'settled'],
  ] as const);
</script>

<div
  class="until"
  role="group"
  aria-label={t().runTheClockUntil}
  data-testid="run-until"
  onfocusin={({ target }) => {
    onheld?.(target instanceof Element && target.matches(':focus-visible'));
  }}
  onfocusout={() => {
    onheld?.(false);
  }}
>
  <span aria-hidden="true">{t().runUntil}</span>
  {#each CONDITIONS as [label, kind] (kind)}
    <button
      type="button"
      aria-label={t().runUntil2(label)}
      onclick={() => {
        onuntil({ kind });
      }}>{label}</button
    >
  {/each}
  <button
    type="button"
    aria-label={t().runUntilATime}
    onclick={() => {
      onuntil(null);
    }}>…</button
  >
</div>

<style>
  .until {
    display: flex;
    white-space: nowrap;
    align-items: center;
    gap: 4px;
    pointer-events: auto;
    font-size: 12px;
    color: var(--ink2);
  }
  button {
    font-size: 12px;
    padding: 2px 6px;
  }
  @media (width < 1024px) {
    .until {
      flex-wrap: wrap;
      gap: 6px;
    }
    span {
      flex-basis: 100%;
    }
    button {
      min-height: 44px;
      min-width: 44px;
    }
  }
</style>
