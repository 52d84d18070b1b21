<svelte:options namespace="svg" />

<script lang="ts">
  import { textWidth } from '../../../ui/layout/text';
  import type { LaneMark } from '../layout/lanes';

  /** The arrow that says that a log continues out of view. If the high watermark is out there too, its number is under the arrow. */
  const { edge }: { edge: LaneMark['edges'][number] } = $props();

  const { x, highWatermark } = $derived(edge);
  const side = $derived(edge.key === 'before' ? -1 : 1);
  const y = $derived(edge.y - (highWatermark === null ? 0 : 9));
  const half = $derived(textWidth(`${highWatermark}`, { size: 14, mono: true }) / 2 + 2.17);
</script>

<g opacity={edge.opacity} data-testid="log-goes-on" pointer-events="none">
  <path
    d="M{x - 2.5 * side} {y - 6}l{5 * side} 6l{-5 * side} 6"
    fill="none"
    stroke="var(--ink3)"
    stroke-width="2"
    stroke-linecap="round"
    stroke-linejoin="round"
  />
  {#if highWatermark !== null}
    <rect x={x - half} y={y + 9} width={2 * half} height="16" rx="4" fill="var(--ink2)" />
    <text {x} y={y + 22} font-size="14" text-anchor="middle" fill="var(--card)" class="mono">
      {highWatermark}
    </text>
  {/if}
</g>
