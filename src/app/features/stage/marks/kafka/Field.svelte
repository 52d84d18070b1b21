<svelte:options namespace="svg" />

<script lang="ts">
  import type { Box } from '../../../../ui/layout/geometry';

  /** The pale red field under what a frame is about. */
  const { box, scale: k }: { box: Box; scale: number } = $props();
</script>

<rect
  class="field"
  x={box.x}
  y={box.y}
  width={Math.max(box.width, 0)}
  height={Math.max(box.height, 0)}
  rx={8 * k}
  fill="var(--bad-bg)"
/>

<style>
  .field {
    pointer-events: none;
  }
</style>
