<script lang="ts">
  import { clockOf, type MetricName } from '../metrics';
  import type { DrillScreen } from '../report';
  import t from '#texts/drills';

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

<section class={['card inline', { firing: !isCleared }]} aria-label={t().alert} data-testid="alert">
  <div role="status">
    <h2>{isCleared ? t().cleared(metric) : t().firing(metric)}</h2>
    {#if !isCleared}<p class="muted">{note}</p>{/if}
  </div>
  <span data-testid="clock">{screen === null ? '' : clockOf(screen.nowMs)}</span>
  <button type="button" disabled={screen === null} onclick={onwait}>{t().wait}</button>
</section>

<style>
  div {
    flex: 1 1 280px;
  }
  h2 {
    font-size: var(--text-l);
    overflow-wrap: anywhere;
  }
  span {
    font: var(--text-l) var(--mono);
  }
  section {
    min-height: 54px;
    padding-block: var(--space-1);
  }
  .firing {
    border-color: var(--bad);
    background: var(--bad-bg);
  }
</style>
