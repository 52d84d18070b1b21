<svelte:options namespace="svg" />

<script lang="ts">
  import { stage as t } from '../messages/stage';
  import type { Snippet } from 'svelte';
  import type { Selection } from '../../../../core/model';
  import { ghostsFrom, laneCells, logEnd, offsetLabels } from '../layout/cells';
  import type { LogGrid } from '../layout/columns';
  import { epochLook } from '../../../ui/layout/epoch-look';
  import { laneHead } from '../layout/lane-head';
  import type { LaneLayout, StageLayout } from '../layout/layout';
  import { grow } from '../../../ui/layout/geometry';
  import { laneSentence } from '../layout/summary';
  import { shareUnchanged } from '../../../run/structural-sharing';
  import type { Moment } from '../../../run/moment';
  import { reusedKeys } from '../../../ui/layout/reused-keys';
  import Cell from './Cell.svelte';
  import LaneHead from './LaneHead.svelte';
  import LogEnd from './LogEnd.svelte';
  import Selectable from './Selectable.svelte';
  import { markHasFocus } from './walk';

  interface Props {
    readonly moment: Moment;
    readonly layout: StageLayout;
    readonly lane: LaneLayout;
    readonly grid: LogGrid;
    readonly patterns: string;
    readonly selection: Selection;
    readonly onselect: (selection: Selection) => void;
    /** Takes the place of the head, with a sentence of its own (Kafka). */
    readonly head?: Snippet;
    readonly label?: string;
  }
  const {
    moment,
    layout,
    lane,
    grid,
    patterns,
    selection,
    onselect,
    head: ownHead,
    label,
  }: Props = $props();

  const keep = shareUnchanged();
  const k = $derived(layout.scale);
  const member = $derived(moment.frame.view.partition.isr.includes(lane.brokerId));
  const open = $derived(moment.frame.view.open);
  const head = $derived(keep('head', laneHead(moment, layout, lane)));
  const cells = $derived(keep('cells', laneCells({ moment, layout, lane, grid })));
  const keysOf = reusedKeys(markHasFocus);
  const keys = $derived(
    keysOf(cells.map(({ ghost, offset }) => (ghost ? t().cut2(offset) : offset))),
  );
  const end = $derived(keep('end', logEnd({ moment, layout, lane, grid })));
  const ghosts = $derived(ghostsFrom(moment, lane));
  const offsets = $derived(
    lane.offsetsY === null
      ? []
      : offsetLabels(grid, layout).filter(({ offset }) => ghosts === null || offset < ghosts),
  );
  const survivors = $derived(cells.filter((cell) => !cell.ghost));
  const band = $derived.by(() => {
    const first = survivors[0];
    const last = survivors.at(-1);
    if (first === undefined || last === undefined) return null;
    const width = last.box.x + last.box.width - first.box.x;
    return grow({ ...first.box, width }, 4 * k);
  });
  let log = $state<SVGGElement>();

  const isBroker = $derived(selection.kind === 'broker' && selection.broker === lane.brokerId);

  function isRecord(offset: number): boolean {
    return (
      selection.kind === 'record' &&
      selection.broker === lane.brokerId &&
      selection.offset === offset
    );
  }

  /** Down enters the log at its newest record. */
  function enterLog(key: string): boolean {
    if (key !== 'ArrowDown' || log === undefined) return false;
    return focusOn(log.querySelector('[role="button"]:last-of-type'));
  }

  /** Up and Down walk through the records; Escape and the ends lead back to the lane. */
  function walk(key: string, cell: SVGGElement): boolean {
    const lane = log?.parentElement?.querySelector('[role="button"]') ?? null;
    if (key === 'ArrowUp') return focusOn(cell.nextElementSibling ?? lane);
    if (key === 'ArrowDown') return focusOn(cell.previousElementSibling ?? lane);
    return key === 'Escape' && focusOn(lane);
  }

  function focusOn(element: Element | null): boolean {
    if (!(element instanceof SVGElement)) return false;
    element.focus();
    return true;
  }
</script>

<g>
  <Selectable
    label={label ?? laneSentence(moment, lane.brokerId)}
    box={lane.box}
    rx={10 * k}
    scale={k}
    selected={isBroker}
    onselect={() => {
      onselect({ kind: 'broker', broker: lane.brokerId });
    }}
    onkey={enterLog}
  >
    <rect
      x={lane.box.x}
      y={lane.box.y}
      width={lane.box.width}
      height={lane.box.height}
      rx={10 * k}
      fill="var(--surface)"
      stroke="var({member && open ? '--line' : '--ink3'})"
      stroke-width={(member && open ? 0.8 : 1.1) * k}
      stroke-dasharray={member && open ? null : `${5 * k} ${4 * k}`}
    />
    {#if ownHead !== undefined}
      {@render ownHead()}
    {:else}
      <LaneHead
        {head}
        {lane}
        {layout}
        epochFill={epochLook(moment.frame.view.partition.leaderEpoch).fill}
      />
    {/if}
  </Selectable>
  {#if !open && band !== null}
    <rect
      x={band.x}
      y={band.y}
      width={band.width}
      height={band.height}
      rx={7 * k}
      fill="none"
      stroke="var(--accent)"
      stroke-width={1.8 * k}
    />
    {#if !layout.phone}
      <text
        x={lane.box.x + lane.box.width - 8 * k}
        y={lane.cellTop + lane.cellHeight / 2 + layout.font * 0.36}
        text-anchor="end"
        font-size={11 * k}
        fill="var(--accent)">{t().logSurvives}</text
      >
    {/if}
  {/if}
  {#each offsets as { offset, x }, place (place)}
    <text
      {x}
      y={lane.offsetsY}
      text-anchor="middle"
      font-size={layout.font}
      class="mono"
      fill="var(--ink2)">{offset}</text
    >
  {/each}
  {#if end !== null}<LogEnd mark={end} scale={k} fontSize={layout.font} />{/if}
  <g bind:this={log} role="group" aria-label={t().logOfBroker(lane.brokerId)}>
    {#each cells as cell, place (keys[place])}
      <Cell
        {cell}
        scale={k}
        {patterns}
        selected={isRecord(cell.offset)}
        onselect={() => {
          onselect({ kind: 'record', broker: lane.brokerId, offset: cell.offset });
        }}
        onkey={walk}
      />
    {/each}
  </g>
</g>

<style>
  text {
    pointer-events: none;
  }
</style>
