<script lang="ts">
  import { metricTitle } from '../../../core/metric-name';
  import { METRIC_TILES_MAX } from '../../../core/subject';
  import { keepFocus } from '../../ui/keep-focus';
  import { metrics as t } from './messages/metrics';

  /** The metrics on the stage, which can be unpinned here without opening their groups. */
  const { pinned, onpin }: { pinned: readonly string[]; onpin: (name: string) => void } = $props();
</script>

<div class="pinned" data-testid="pinned-metrics" tabindex="-1" {@attach keepFocus}>
  <p>
    {pinned.length === 0
      ? t().pinHint(METRIC_TILES_MAX)
      : t().pinnedCount(pinned.length, METRIC_TILES_MAX)}
  </p>
  {#each pinned as name (name)}
    <button
      type="button"
      aria-label={t().unpinMetric(metricTitle(name))}
      onclick={() => {
        onpin(name);
      }}
    >
      {metricTitle(name)} <span aria-hidden="true">×</span>
    </button>
  {/each}
</div>

<style>
  .pinned {
    display: flex;
    flex-wrap: wrap;
    gap: var(--space-1);
    outline: none;
  }
  p {
    flex-basis: 100%;
    margin: 0;
    font-size: var(--text-xs);
  }
  button {
    min-height: 28px;
    padding: 0 var(--space-2);
    font: var(--text-xs) var(--mono);
    text-align: start;
    overflow-wrap: anywhere;
  }
  @media (width < 1024px) {
    button {
      min-height: 44px;
    }
  }
</style>
