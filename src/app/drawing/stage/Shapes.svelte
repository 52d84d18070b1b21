<svelte:options namespace="svg" />

<script lang="ts">
  import { roundedPath } from '../paths';
  import type { Shape } from './marks/shapes';

  const { shapes }: { shapes: readonly Shape[] } = $props();

  const colour = (name: string | undefined) => name && `var(--${name})`;
  /** The share of a font's size by which the baseline lies under the middle of the line. */
  const BASELINE = 0.36;
</script>

{#each shapes as shape, at (at)}
  {#if shape.kind === 'rect'}
    <rect
      x={shape.x}
      y={shape.y}
      width={shape.width}
      height={shape.height}
      rx={shape.radius}
      fill={colour(shape.fill)}
      fill-opacity={shape.fillOpacity}
      stroke={colour(shape.stroke)}
      stroke-width={shape.strokeWidth}
      stroke-dasharray={shape.dash}
    />
  {:else if shape.kind === 'text'}
    <text
      class={shape.mono === true ? 'mono' : undefined}
      x={shape.x}
      y={shape.y + BASELINE * shape.size}
      font-size={shape.size}
      font-weight={shape.weight}
      text-anchor={shape.anchor}
      fill={colour(shape.fill)}
    >
      {shape.text}
    </text>
  {:else if shape.kind === 'ring'}
    <circle
      r={shape.radius}
      transform="rotate(-90)"
      stroke={colour(shape.stroke)}
      stroke-width={shape.strokeWidth}
      stroke-dasharray="{shape.share * 2 * Math.PI * shape.radius} 999"
    />
  {:else}
    <path
      d={shape.kind === 'line' ? roundedPath(shape.points, shape.radius) : shape.d}
      transform={
        shape.kind === 'line'
          ? undefined
          : `translate(${shape.x} ${shape.y}) rotate(${shape.angle}) scale(${shape.size / 24})`
      }
      fill={colour(shape.fill)}
      stroke={colour(shape.stroke)}
      stroke-width={shape.strokeWidth}
      stroke-dasharray={shape.dash}
    />
  {/if}
{/each}

<style>
  .mono {
    font-family: var(--mono);
  }
</style>
