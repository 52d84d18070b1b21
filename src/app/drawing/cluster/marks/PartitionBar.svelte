<svelte:options namespace="svg" />

<script lang="ts">
  import type { PartitionBar } from '../../stage/layout/partition-bar';
  import Texts from '../../stage/marks/Texts.svelte';
  import t from '#texts/cluster';
  import PartitionButton from './PartitionButton.svelte';

  interface Props {
    readonly bar: PartitionBar;
    readonly takesFocus: boolean;
    readonly onback: ((by: 'pointer' | 'keyboard') => void) | undefined;
  }
  const { bar, takesFocus, onback }: Props = $props();
  const { button, label, name } = $derived(bar);
</script>

{#if onback !== undefined}
  <PartitionButton
    description={t().allPartitions}
    testId="all-partitions"
    box={button}
    {takesFocus}
    onpress={onback}
  >
    <rect {...button} rx="8" fill="var(--card)" stroke="var(--accent)" />
    <Texts texts={[label]} />
  </PartitionButton>
{/if}
<g data-testid="open-partition">
  <Texts texts={[onback === undefined ? { ...name, x: button.x } : name]} />
</g>
