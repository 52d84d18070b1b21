<svelte:options namespace="svg" />

<script lang="ts">
  import { stage as t } from '../messages/stage';
  import type { CellMark } from '../layout/cells';
  import { epochLook } from '../../../ui/layout/epoch-look';
  import { cellSentence } from '../layout/summary';
  import Selectable from './Selectable.svelte';

  interface Props {
    readonly cell: CellMark;
    readonly scale: number;
    readonly patterns: string;
    readonly selected: boolean;
    readonly onselect: () => void;
    readonly onkey: (key: string, target: SVGGElement) => boolean;
  }
  const { cell, scale, patterns, selected, onselect, onkey }: Props = $props();

  const look = $derived(epochLook(cell.epoch));
  const { x, y, width, height } = $derived(cell.box);
  const filled = $derived(cell.solid && !cell.ghost);
  const ink = $derived(filled ? look.onFill : 'var(--ink)');
  const again = $derived(filled && look.round > 0);
  const tag = $derived(height >= 30 * scale);
  const valueY = $derived(
    tag
      ? y + Math.max(height * 0.5 + cell.fontSize * 0.62, 12 * scale + cell.fontSize * 0.95)
      : y + height / 2 + cell.fontSize * 0.36,
  );
</script>

<Selectable
  label={cellSentence(cell)}
  box={cell.box}
  touch="around"
  rx={5 * scale}
  {scale}
  {selected}
  {onselect}
  {onkey}
  tabindex={-1}
>
  <g opacity={cell.opacity}>
    {#if cell.text !== (cell.value ?? 'null')}<title>{cell.value ?? t().null}</title>{/if}
    <rect
      {x}
      {y}
      {width}
      {height}
      rx={5 * scale}
      fill={cell.ghost ? 'var(--surface)' : filled ? look.fill : `url(#${patterns}-tail)`}
      stroke={cell.ghost ? 'var(--bad)' : look.fill}
      stroke-width={1.8 * scale}
      stroke-dasharray={cell.ghost
        ? `${3 * scale} ${3 * scale}`
        : look.round > 0
          ? `${7 * scale} ${2.5 * scale}`
          : null}
    />
    {#if again}
      <rect
        x={x + 3 * scale}
        y={y + 3 * scale}
        width={Math.max(width - 6 * scale, 0)}
        height={Math.max(height - 6 * scale, 0)}
        rx={3 * scale}
        fill="none"
        stroke={look.onFill}
        stroke-width={1.3 * scale}
        stroke-dasharray="{look.round * 2 * scale} {3 * scale}"
      />
    {/if}
    {#if tag}
      <text
        x={x + width - (again ? 6 : 4) * scale}
        y={y + (again ? 14 : 11.5) * scale}
        text-anchor="end"
        font-size={11 * scale}
        class="mono"
        class:halo={!filled}
        stroke-width={3 * scale}
        fill={filled ? look.onFill : 'var(--ink2)'}>{look.label}</text
      >
    {/if}
    <text
      x={x + width / 2}
      y={valueY}
      text-anchor="middle"
      font-size={cell.fontSize}
      font-weight="700"
      class="mono"
      class:nothing={cell.value === null}
      class:halo={!filled}
      stroke-width={3 * scale}
      fill={ink}>{cell.text}</text
    >
    {#if cell.ghost}
      <path
        d="M{x + 3 * scale},{y + height - 4 * scale}L{x + width - 3 * scale},{y + 4 * scale}"
        stroke="var(--bad)"
        stroke-width={1.8 * scale}
      />
    {/if}
  </g>
</Selectable>

<style>
  /* Keeps the hatch away from the letters. */
  .halo {
    stroke: var(--surface);
    paint-order: stroke;
    stroke-linejoin: round;
  }
  .nothing {
    font-style: italic;
  }
</style>
