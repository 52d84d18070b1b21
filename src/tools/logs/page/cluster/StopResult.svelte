<script lang="ts">
  import { brokersByZone } from '../../cluster/cluster';
  import { someBrokers } from '../../cluster/story/factors';
  import { clusterStops as t } from '../../cluster/story/messages/cluster-stops';
  import { describeStop } from '../../cluster/story/stop';
  import { whatIf } from '../../cluster/what-if';
  import { ANSWER_TONES } from '../../explain/restart';
  import { paragraph } from '../../../../i18n/words';
  import type { Incident } from '../incident.svelte';
  import ToneMark from '../ToneMark.svelte';
  import { clusterPage } from './messages/cluster-page';
  import PartitionLinks from './PartitionLinks.svelte';

  /** What stopping the chosen brokers would do. Each count opens the partitions behind it. */
  const { incident, onclear }: { incident: Incident; onclear: () => void } = $props();
  const { cluster, choices } = $derived(incident);
  const { verdict, answer, reasons, effects } = $derived(
    describeStop(cluster, whatIf(cluster, choices.stopped)),
  );
  const { zones, stopped } = $derived(choices);
  const unplaced = $derived(
    cluster.brokers.filter((id) => !zones.has(id) && !stopped.includes(id)),
  );
  const isZoneStopped = $derived(
    [...brokersByZone(cluster.brokers, zones).values()].some((ids) => choices.isStopped(ids)),
  );
</script>

<div data-testid="stop-result">
  <header>
    <h3>{t().without(someBrokers(choices.stopped))}</h3>
    <button type="button" onclick={onclear}>{clusterPage().clearButton}</button>
  </header>
  {#each effects as { effect, name, count, already, partitions } (effect)}
    {#snippet row()}
      <span>{name}</span>
      {#if already !== null}<small>{already}</small>{/if}
      <b class={partitions.length > 0 ? effect : undefined}>{count}</b>
    {/snippet}
    {#if partitions.length > 0}
      <details>
        <summary class="row">{@render row()}</summary>
        <PartitionLinks {incident} {partitions} />
      </details>
    {:else}
      <div class="row">{@render row()}</div>
    {/if}
  {/each}
  <p>
    <ToneMark tone={ANSWER_TONES[verdict]} />
    <span><strong>{answer}</strong> {paragraph(reasons)}</span>
  </p>
  {#if isZoneStopped && unplaced.length > 0}
    <p><ToneMark tone="warning" /> {t().mayBeInZone(someBrokers(unplaced))}</p>
  {/if}
</div>

<style>
  header,
  .row,
  p {
    display: flex;
    align-items: baseline;
    gap: var(--space-2);
  }
  header {
    justify-content: space-between;
    margin-bottom: 2px;
  }
  h3 {
    margin: 0;
    font-size: var(--text-l);
    font-weight: 600;
  }
  header button {
    flex: none;
  }
  .row {
    padding: 3px 0;
  }
  .row::before {
    content: '';
    flex: 0 0 10px;
    color: var(--accent);
  }
  summary {
    cursor: pointer;
  }
  summary::-webkit-details-marker {
    display: none;
  }
  summary.row::before {
    content: '▸' / '';
  }
  [open] > summary.row::before {
    content: '▾' / '';
  }
  .row span {
    flex: auto;
  }
  small {
    color: var(--ink2);
    font-size: var(--text-xs);
  }
  small,
  b {
    white-space: nowrap;
  }
  .offline,
  .belowMinIsr {
    color: var(--bad);
  }
  .underReplicated {
    color: var(--warn);
  }
  p {
    margin: 6px 0 0;
    font-size: var(--text-s);
  }
  strong {
    font-weight: 600;
  }
  @media (width < 700px) {
    .row {
      padding-block: 9px;
    }
  }
</style>
