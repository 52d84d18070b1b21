<svelte:options namespace="svg" />

<script lang="ts">
  import Cell from '../../stage/marks/Cell.svelte';
  import { getStage } from '../../stage/marks/context';
  import Icon from '../../stage/marks/Icon.svelte';
  import Texts from '../../stage/marks/Texts.svelte';
  import type { ReplicaMark } from '../layout/replicas';

  const { replica }: { replica: ReplicaMark } = $props();

  const { id } = getStage();
  const { box, role, sign, disk, down, trouble, slot } = $derived(replica);
  const inIsr = $derived(role === 'leader' || role === 'follower');
  const EDGES = {
    leader: 'accent',
    follower: 'accent',
    outOfSync: 'ink3',
    deposed: 'warn',
    offline: 'bad',
  };
  const edge = $derived(down ? 'ink3' : EDGES[role]);
  const isUnusable = $derived(down || role === 'offline');
  const fill = $derived(
    trouble === null ? (down ? 'var(--down)' : 'transparent') : `var(--${trouble}-bg)`,
  );
</script>

<!-- A working member of the ISR needs no outline but the enclosure. -->
<rect
  x={box.x + 1.5}
  y={box.y + 1.5}
  width={box.width - 3}
  height={box.height - 3}
  rx={Math.min(8, box.height / 4)}
  fill={replica.hatched ? `url(#${id}-e0)` : fill}
  stroke={inIsr && !down && trouble === null ? undefined : `var(--${trouble ?? edge})`}
  stroke-dasharray="4 3"
/>
{#if slot !== null}
  <rect
    x={slot.x + 1}
    y={slot.y + 1}
    width={slot.width - 2}
    height={slot.height - 2}
    rx="5"
    fill="none"
    stroke="var(--wire)"
    stroke-dasharray="3 3"
  />
{/if}
{#if sign !== null}
  {#if role === 'deposed'}
    <Icon name="hollow-crown" {...sign} size={0.85} />
  {:else if role === 'offline'}
    <Icon name="cross" {...sign} size={0.85} />
  {:else}
    <circle
      cx={sign.x}
      cy={sign.y}
      r="4"
      fill={inIsr ? `var(--${edge})` : 'none'}
      stroke="var(--{edge})"
      stroke-width="1.5"
    />
  {/if}
{/if}
{#if disk !== null}<Icon name="disk" {...disk} />{/if}
<Texts texts={replica.texts} />
{#each replica.cells as cell, index (index)}
  <Cell {cell} solid={Number(cell.solid)} down={isUnusable} />
{/each}
