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
    readonly receded?: boolean;
  }
  const { cell, solid, truncated = false, deleted = false, receded = false }: Props = $props();

  const { id } = getStage();
  const { width, height } = $derived(cell.box);
  const look = $derived(cell.epoch === null || deleted ? null : epochLook(cell.epoch));
  const hue = $derived(look?.hue ?? 'ink3');
  const ink = $derived(
    receded ? 'var(--ink2)' : solid && look !== null ? look.onFill : 'var(--ink)',
  );
  const isHatched = $derived(!truncated && !deleted);
  const baseline = $derived(
    Math.max(
      height / 2 + cell.fontSize * 0.35,
      cell.corner !== null ? 15 + cell.fontSize * 0.85 : 0,
    ),
  );
</script>

<g transform="translate({cell.box.x} {cell.box.y})">
  <rect
    {width}
    {height}
    rx={height * 0.15}
    fill={solid && !deleted
      ? `var(--${hue})`
      : isHatched
        ? `url(#${id}-${hue})`
        : truncated
          ? 'var(--bad-bg)'
          : 'transparent'}
    stroke="var(--{truncated ? 'bad' : hue})"
    fill-opacity={receded ? (solid ? 0.14 : 0.55) : undefined}
    stroke-opacity={receded ? 0.5 : undefined}
    stroke-width="2"
    stroke-dasharray={truncated || deleted ? '5 3' : undefined}
  />
  {#if cell.corner !== null}<text x="4" y="13.5" font-size="14" fill={ink}>{cell.corner}</text>{/if}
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
      stroke-width="1.5"
      stroke-linecap="round"
    />
  {/if}
</g>
