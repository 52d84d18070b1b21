<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Item } from '../../cluster/story/item';
  import { partitionName } from '../../explain/partition';
  import type { Incident } from '../incident.svelte';

  /** Opens a partition on the stage, at `stateIndex` or else at its last state. */
  interface Props {
    readonly incident: Incident;
    readonly partition: NonNullable<Item['example']>;
    readonly describedBy?: string;
    /** By default, the partition's name. */
    readonly children?: Snippet;
  }
  const { incident, partition, describedBy, children }: Props = $props();
  const position = $derived(incident.positionOf(partition));
</script>

<a
  href={incident.partitionHash(position)}
  aria-describedby={describedBy}
  onclick={() =>
    incident.positions.set(position, {
      state: partition.stateIndex ?? Infinity,
      time: partition.laterAt,
    })
  }
>
  {#if children}{@render children()}{:else}{partitionName(partition)}{/if}
</a>

<style>
  a {
    display: inline-block;
    padding-block: 2px;
  }
</style>
