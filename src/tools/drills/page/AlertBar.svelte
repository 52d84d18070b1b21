<script lang="ts">
  import { clockOf, type MetricName } from '../metrics';
  import type { DrillScreen } from '../report';
  import { drills as t } from './messages/drills';

  interface Props {
    readonly metric: MetricName;
    readonly note: string;
    /** Null while the run is being computed. */
    readonly screen: DrillScreen | null;
    readonly onwait: () => void;
  }
  const { metric, note, screen, onwait }: Props = $props();
  const isCleared = $derived(
    screen !== null &&
      screen.series.every((one) => one.metric !== metric || (one.values.at(-1) ?? 0) === 0),
  );
</script>

<section class:isCleared aria-label={t().alert} data-testid="alert">
  <div role="status">
    <h2>{isCleared ? t().cleared(metric) : t().firing(metric)}</h2>
    {#if !isCleared}<p>{note}</p>{/if}
  </div>
  <span data-testid="clock">{screen === null ? '' : clockOf(screen.nowMs)}</span>
  <button type="button" disabled={screen === null} onclick={onwait}>{t().wait}</button>
</section>

<style>
  section {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--space-1) 18px;
    min-height: 58px;
    padding: 6px var(--space-4);
    border: 1px solid var(--bad);
    border-radius: var(--radius-l);
    background: var(--bad-bg);
  }
  .isCleared {
    border-color: var(--line2);
    background: var(--surface);
  }
  div {
    flex: 1 1 280px;
  }
  h2,
  p {
    margin: 0;
  }
  h2 {
    font-size: var(--text-l);
    overflow-wrap: anywhere;
  }
  p {
    color: var(--ink2);
    font-size: var(--text-s);
  }
  span {
    font: var(--text-l) var(--mono);
  }
  button {
    padding: 7px var(--space-4);
    font-weight: 600;
  }
</style>
