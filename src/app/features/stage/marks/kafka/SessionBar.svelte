<svelte:options namespace="svg" />

<script lang="ts">
  import type { Box } from '../../../../ui/layout/geometry';

  interface Props {
    readonly bar: Box;
    /** Part of the session that is left; null: none is tracked. */
    readonly left: number | null;
    readonly scale: number;
    readonly patterns: string;
  }
  const { bar, left, scale: k, patterns }: Props = $props();
</script>

<rect
  x={bar.x}
  y={bar.y}
  width={bar.width}
  height={bar.height}
  rx={bar.height / 2}
  fill={left === null ? 'none' : `url(#${patterns}-tail)`}
  stroke="var({left === null ? '--bad' : '--line2'})"
  stroke-width={1 * k}
  stroke-dasharray={left === null ? `${3 * k} ${2 * k}` : null}
/>
{#if left === null}
  <path
    d="M{bar.x + 2 * k},{bar.y + bar.height + 2 * k}L{bar.x + bar.width - 2 * k},{bar.y - 2 * k}"
    stroke="var(--bad)"
    stroke-width={1.2 * k}
  />
{:else if left > 0}
  <rect
    x={bar.x}
    y={bar.y}
    width={bar.width * left}
    height={bar.height}
    rx={Math.min(bar.height, bar.width * left) / 2}
    fill="var({left < 0.25 ? '--bad' : '--ok'})"
  />
{/if}
