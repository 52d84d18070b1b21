<svelte:options namespace="svg" />

<script lang="ts">
  import { epochLook } from '../../../ui/layout/epoch-look';
  import type { Cell } from '../layout/lanes';
  import { getStage } from './context';

  interface Props {
    readonly cell: Cell;
    readonly solid: boolean;
    readonly truncated?: boolean;
    readonly deleted?: boolean;
  }
  const { cell, solid, truncated = false, deleted = false }: Props = $props();

  const { id } = getStage();
  const { width, height } = $derived(cell.box);
  const look = $derived(cell.epoch === null || deleted ? null : epochLook(cell.epoch));
  const hue = $derived(look?.hue ?? 'ink3');
  const ink = $derived(solid && look !== null ? look.onFill : 'var(--ink)');
  /** A small cell has no corner to spare; its tooltip still names the epoch. */
  const numbered = $derived(cell.startsEpoch && !deleted && height >= 34);
  const baseline = $derived(
    Math.max(height / 2 + cell.fontSize * 0.35, numbered ? 15 + cell.fontSize * 0.85 : 0),
  );
</script>

<g transform="translate({cell.box.x} {cell.box.y})">
  <rect
    {width}
    {height}
    rx={height * 0.15}
    fill={deleted ? 'transparent' : solid ? `var(--${hue})` : `url(#${id}-${hue})`}
    stroke="var(--{truncated ? 'bad' : hue})"
    stroke-width="2"
    stroke-dasharray={truncated || deleted ? '5 3' : undefined}
  />
  {#if numbered}<text x="4" y="13.5" font-size="14" fill={ink}>{look?.label}</text>{/if}
  <text
    x={width / 2}
    y={baseline}
    font-size={cell.fontSize}
    class="mono"
    font-weight={deleted ? 400 : 700}
    text-decoration={deleted ? 'line-through' : undefined}
    text-anchor="middle"
    fill={ink}>{cell.text}</text
  >
  {#if truncated}
    <path
      d="M4 {height - 4}L{width - 4} 4"
      stroke="var(--bad)"
      stroke-width="3"
      stroke-linecap="round"
    />
  {/if}
</g>
