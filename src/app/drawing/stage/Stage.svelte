<script lang="ts">
  import ClusterStage from '../cluster/ClusterStage.svelte';
  import PartitionStage from './PartitionStage.svelte';
  import type { ColumnSpan, PartitionSwitch, StageProps } from './stage-props';

  const props: StageProps = $props();

  const frame = $derived(props.moment.frame);
  const CurrentStage = $derived(frame.cluster === undefined ? PartitionStage : ClusterStage);
  let focused = $state<string | null>(null);
  let opened = $state.raw<PartitionSwitch['opened']>(null);

  function onswitch(name: string | null, by: 'pointer' | 'keyboard', column?: ColumnSpan): void {
    opened = column === undefined ? null : { name, ...column };
    focused = by === 'keyboard' ? (name ?? frame.partition ?? null) : null;
    props.onpartition?.(name);
  }
</script>

<CurrentStage {...props} onswitch={props.onpartition && onswitch} {focused} {opened} />
