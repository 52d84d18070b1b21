<svelte:options namespace="svg" />

<script lang="ts">
  import { reusedKeys } from '../../../ui/layout/reused-keys';
  import type { LaneMark } from '../layout/lanes';
  import { droppingBox } from '../layout/truncation';
  import Cell from './Cell.svelte';
  import { getStage } from './context';
  import { markHasFocus } from './focus';
  import Icon from './Icon.svelte';
  import Selectable from './Selectable.svelte';
  import Texts from './Texts.svelte';

  interface Props {
    readonly lane: LaneMark;
    /** Records below this offset are solid. */
    readonly highWatermark: number;
    /** How far the log is from its place while the window scrolls. */
    readonly scroll: number;
    /** How far the state has changed, from 0 to 1. */
    readonly change: number;
  }
  const { lane, highWatermark, scroll, change }: Props = $props();

  const { id } = getStage();
  const { brokerId, box, badge, icon, slot, receded } = $derived(lane);
  const keysOf = reusedKeys(markHasFocus);
  const kept = $derived(lane.cells.filter(({ truncated }) => !truncated));
  const keys = $derived(keysOf(kept.map(({ offset }) => offset)));
  const isEmpty = $derived(lane.role === 'noReplica');
  const leads = $derived(lane.role === 'leader' && !receded);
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
      rx={Math.min(12, box.height / 5)}
      fill="var(--{lane.down || isEmpty ? 'bg' : 'surface'})"
      stroke="var(--{lane.role === 'crashed' && !receded ? 'bad' : lane.inIsr ? 'line2' : 'ink3'})"
      stroke-dasharray={lane.inIsr ? undefined : isEmpty ? '1 5' : '6 5'}
    />
    {#if badge !== null}
      <circle
        cx={badge.x}
        cy={badge.y}
        r="19"
        fill="var(--{leads ? 'accent' : 'surface'})"
        stroke="var(--{leads ? 'accent' : receded ? 'line2' : 'ink2'})"
        stroke-width="2"
      />
      <text
        x={badge.x}
        y={badge.y + 6}
        font-size={brokerId > 999 ? 13 : brokerId > 99 ? 15 : 18}
        font-weight="700"
        text-anchor="middle"
        fill="var(--{leads ? 'on-accent' : receded ? 'ink2' : 'ink'})"
      >
        {brokerId > 9999 ? '' : brokerId}
      </text>
    {/if}
    {#if icon !== null}<Icon
        {...icon}
        receded={receded && icon.name === 'hollow-crown'}
        size={badge !== null && icon.name === 'cross' ? 3 : 1}
      />{/if}
    <Texts
      texts={[...lane.head, ...lane.details, ...(lane.elsewhere === null ? [] : [lane.elsewhere])]}
    />
  </Selectable>
  <g clip-path={scroll === 0 ? undefined : `url(#${id}-log)`}>
    <g transform="translate({scroll} 0)">
      {#if slot !== null}<rect
          class="slot"
          data-testid="log-end"
          x={slot.x}
          y={slot.y}
          width={slot.width}
          height={slot.height}
          rx={slot.height * 0.15}
        />{/if}
      {#if lane.unflushed !== null}<rect
          class="unflushed"
          data-testid="unflushed"
          {...lane.unflushed}
          rx="11"
        />{/if}
      {#each kept as cell, place (keys[place])}
        <Selectable
          selection={{ kind: 'record', broker: brokerId, offset: cell.offset }}
          description={cell.description}
          testId="record"
          box={cell.box}
          tabindex={-1}
        >
          <Cell
            {cell}
            solid={cell.offset < highWatermark}
            down={lane.down}
            deleted={cell.deleted}
            receded={cell.receded}
          />
        </Selectable>
      {/each}
      {#each lane.cells.filter(({ truncated }) => truncated) as cell, place (place)}
        <g role="img" aria-label={cell.description} data-testid="truncated-record">
          <title>{cell.description}</title>
          <Cell cell={{ ...cell, box: droppingBox(cell, change) }} solid={false} truncated />
        </g>
      {/each}
    </g>
  </g>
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
