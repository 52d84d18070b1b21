<script lang="ts" module>
  /** Shared, so that it stays open while the user visits another tab or selects something. */
  let isOpen = $state(false);
</script>

<script lang="ts">
  import type { PanelProps } from '../../run/panel-props';
  import OfOnePartition from '../partition/OfOnePartition.svelte';
  import BrokerLogLines from './BrokerLogLines.svelte';
  import t from '#texts/why';

  const { run, moment }: PanelProps = $props();
</script>

<details class="flow" bind:open={isOpen} data-testid="broker-log">
  <summary class="muted">{t().brokerLogSummary}</summary>
  {#if isOpen}
    <OfOnePartition {moment}><BrokerLogLines {run} {moment} /></OfOnePartition>
  {/if}
</details>
