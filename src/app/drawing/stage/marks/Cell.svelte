<svelte:options namespace="svg" />

<script lang="ts">
  import { epochLook } from '../../../ui/layout/epoch-look';
  import type { Cell } from '../layout/lanes';
  import type { Tweened } from '../layout/tween';
  import { getStage } from './context';
  import Numbers from './Numbers.svelte';

  interface Props {
    readonly cell: Cell & Tweened;
    /** How solid the record is, from 0 (hatched, uncommitted) to 1 (committed). */
    readonly solid: number;
    /** A broker that is down has no high watermark, so its records are neither solid nor hatched. */
    readonly down?: boolean;
    readonly truncated?: boolean;
    readonly deleted?: boolean;
  }
  const { cell, solid, down = false, truncated = false, deleted = false }: Props = $props();

  const CORNER_HEIGHT = 17;

  const { id } = getStage();
  const hue = $derived(
    down || deleted ? 'ink3' : cell.epoch === null ? 'ink' : epochLook(cell.epoch).hue,
  );
  const look = $derived(
    truncated
      ? 'truncated'
      : deleted
        ? 'deleted'
        : down
          ? 'stored'
          : cell.epoch === null
            ? 'unstored'
            : solid === 1
              ? 'solid'
              : 'hatched',
  );
  const isLarge = $derived(Math.min(cell.box.width, cell.box.height) >= 46);
  const isTurning = $derived(look === 'hatched' && solid > 0);
  const ink = $derived(look === 'solid' || (isTurning && solid > 0.5) ? 'on-epoch' : 'ink');

  function baselineOf({ box, fontSize, corner }: Cell): number {
    // An epoch's hexagon sits on the corner, so only a sequence number pushes the value down.
    const isClear = corner === null || corner.shape !== undefined;
    return (box.height + (isClear ? 0 : CORNER_HEIGHT)) / 2 + fontSize * 0.35;
  }

  /** The SVG path that strikes through a truncated record: a diagonal with a gap for the value in the middle. */
  function strikeOf({ box: { width, height } }: Cell): string {
    const share = Math.max(0, 0.5 - 7 / (width - 8));
    const [dx, dy] = [(width - 8) * share, (height - 8) * share];
    return `M4 ${height - 4}l${dx} ${-dy}M${width - 4} 4l${-dx} ${dy}`;
  }
</script>

<g
  transform="translate({cell.box.x} {cell.box.y})"
  class={look}
  opacity={cell.opacity}
  fill="var(--{ink})"
>
  <rect
    width={cell.box.width}
    height={cell.box.height}
    rx={cell.box.height * 0.15}
    fill={look === 'hatched' ? `url(#${id}-${hue})` : `var(--${hue})`}
    stroke="var(--{hue})"
  />
  {#if isTurning}
    <rect
      width={cell.box.width}
      height={cell.box.height}
      rx={cell.box.height * 0.15}
      fill="var(--{hue})"
      opacity={solid}
    />
  {/if}
  {#if cell.corner?.shape}
    <Numbers isHollow text={{ ...cell.corner, x: isLarge ? 3 : 0, y: 4 }} />
  {:else if cell.corner}
    <text x="4" y="13.5" font-size="14" class="sequence">{cell.corner.text}</text>
  {/if}
  <text x={cell.box.width / 2} y={baselineOf(cell)} font-size={cell.fontSize} class="value mono">
    {cell.text}
  </text>
  {#if truncated}<path d={strikeOf(cell)} />{/if}
</g>

<style>
  g > rect {
    stroke-width: 2;
  }
  .value {
    font-weight: 700;
    text-anchor: middle;
  }
  path {
    stroke: var(--bad);
    stroke-width: 1.5;
    stroke-linecap: round;
  }
  .truncated rect {
    fill: var(--bad-bg);
    stroke: var(--bad);
    stroke-dasharray: 5 3;
  }
  .deleted rect {
    fill: transparent;
    stroke-dasharray: 5 3;
  }
  .deleted .value {
    font-weight: 400;
    text-decoration: line-through;
  }
  .unstored rect {
    fill: var(--card);
  }
  .stored rect {
    fill: var(--wire);
    fill-opacity: 0.4;
  }
</style>
