<svelte:options namespace="svg" />

<script lang="ts">
  import { widthOf } from '../../drawing/parts';

  /** The label of a guess. `align` is the share of its width that lies left of `x`. */
  interface Props {
    readonly text: string;
    readonly x: number;
    readonly y: number;
    readonly align: number;
    readonly isFilled: boolean;
  }
  const { text, x, y, align, isFilled }: Props = $props();
  const width = $derived(Math.max(24, widthOf({ text, bold: true }) + 16));
</script>

<g transform="translate({x - align * width} {y - 11})">
  <rect
    {width}
    height="22"
    rx="11"
    fill="var(--{isFilled ? 'accent' : 'card'})"
    stroke="var(--ink)"
    stroke-width={isFilled ? 0 : 1.5}
    stroke-dasharray="4 3"
  />
  <text
    x={width / 2}
    y="16"
    font-size="14"
    font-weight="600"
    text-anchor="middle"
    fill="var(--{isFilled ? 'on-accent' : 'ink'})"
  >
    {text}
  </text>
</g>
