<svelte:options namespace="svg" />

<script lang="ts">
  import { reusedKeys } from '../../../ui/layout/reused-keys';
  import type { LaneMark } from '../layout/lanes';
  import { rowRadius } from '../layout/rows';
  import Cell from './Cell.svelte';
  import Edge from './Edge.svelte';
  import { markHasFocus } from './focus';
  import Head from './Head.svelte';
  import Icon from './Icon.svelte';
  import Selectable from './Selectable.svelte';
  import Texts from './Texts.svelte';

  const { lane }: { lane: LaneMark } = $props();

  const { brokerId, box, crown, slot, cells, head, details, elsewhere, down } = $derived(lane);
  const keysOf = reusedKeys(markHasFocus);
  const kept = $derived(cells.filter(({ truncated }) => !truncated));
  const keys = $derived(keysOf(kept.map(({ key }) => key)));
  const isEmpty = $derived(lane.role === 'noReplica');
  const leads = $derived(lane.role === 'leader');
</script>

<g data-walk="reverse">
  <Selectable
    selection={{ kind: 'broker', broker: brokerId }}
    description={lane.description}
    testId="broker-{brokerId}"
    {box}
  >
    <rect
      x={box.x}
      y={box.y}
      width={box.width}
      height={box.height}
      rx={rowRadius(box)}
      fill={down ? 'var(--down)' : 'transparent'}
      fill-opacity="0.85"
      stroke={lane.role === 'crashed' ? 'var(--bad)' : isEmpty ? 'var(--ink3)' : undefined}
      stroke-dasharray={isEmpty ? '2 5' : undefined}
    />
    <Head {head} {brokerId} {leads} {down} />
    {#if crown !== null}
      <g opacity={crown.opacity}><Icon {...crown} /></g>
    {/if}
    <Texts texts={[...lane.epoch, ...details, ...(elsewhere === null ? [] : [elsewhere])]} />
  </Selectable>

  {#each lane.edges as edge (edge.key)}<Edge {edge} />{/each}
  {#if slot !== null}
    <rect class="slot" data-testid="log-end" {...slot} rx={slot.height * 0.15} />
  {/if}
  {#if lane.unflushed !== null}
    <rect class="unflushed" data-testid="unflushed" {...lane.unflushed} rx="11" />
  {/if}
  {#each kept as cell, place (keys[place])}
    <Selectable
      selection={{ kind: 'record', broker: brokerId, offset: cell.offset }}
      description={cell.description}
      testId="record"
      box={cell.box}
      tabindex={-1}
    >
      <Cell {cell} solid={cell.solid} {down} deleted={cell.deleted} />
    </Selectable>
  {/each}
  {#each cells.filter(({ truncated }) => truncated) as cell, place (place)}
    <g role="img" aria-label={cell.description} data-testid="truncated-record">
      <title>{cell.description}</title>
      <Cell {cell} solid={0} truncated />
    </g>
  {/each}
</g>

<style>
  .unflushed {
    fill: var(--warn-bg);
    stroke: var(--warn);
    stroke-width: 2;
    stroke-dasharray: 7 4;
  }
  .slot {
    fill: none;
    stroke: var(--ink3);
    stroke-width: 1.2;
    stroke-dasharray: 4 4;
    pointer-events: none;
  }
</style>
