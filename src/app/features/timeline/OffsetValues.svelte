<script lang="ts">
  import type { OffsetLineMarks } from './layout/offset-lines';
  import { textWidth } from './layout/text-width';

  /** The values of LEO and HW at their steps. */
  const {
    steps,
    playhead,
  }: {
    steps: OffsetLineMarks;
    /** At rest: values under its edges make way. */
    playhead: { readonly x: number; readonly width: number };
  } = $props();

  function isCrossed(x: number, value: number): boolean {
    const end = x + textWidth(String(value), { size: 11, mono: true });
    return [playhead.x, playhead.x + playhead.width].some((edge) => edge > x - 2 && edge < end + 2);
  }
</script>

{#each steps.logEndOffset.values as { frame, value, x, y } (frame)}
  {#if !isCrossed(x, value)}<text class="mono" {x} {y}>{value}</text>{/if}
{/each}
{#each steps.highWatermark.values as { frame, value, x, y } (frame)}
  {#if !isCrossed(x, value)}<text class="mono high" {x} {y}>{value}</text>{/if}
{/each}

<style>
  text {
    font-size: 11px;
    fill: var(--ink2);
  }
  .high {
    fill: var(--accent);
    font-weight: 700;
  }
</style>
