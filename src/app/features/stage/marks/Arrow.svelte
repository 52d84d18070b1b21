<svelte:options namespace="svg" />

<script lang="ts">
  import { arrowHead, polyline } from '../layout/arrow';
  import type { Point } from '../../../ui/layout/geometry';

  interface Props {
    readonly points: readonly Point[];
    /** A colour token, for example `--bad`. */
    readonly colour: string;
    readonly width: number;
    readonly dash?: string | null;
    readonly hollow?: boolean;
  }
  const { points, colour, width, dash = null, hollow = false }: Props = $props();

  const head = $derived(arrowHead(points, width));
</script>

{#if head !== null}
  <path
    d={polyline(points, head.shorten)}
    fill="none"
    stroke="var({colour})"
    stroke-width={width}
    stroke-dasharray={dash}
    stroke-linejoin="round"
  />
  <path
    d={head.path}
    fill="var({hollow ? '--surface' : colour})"
    stroke="var({colour})"
    stroke-width={width * 0.7}
    stroke-linejoin="round"
  />
{/if}
