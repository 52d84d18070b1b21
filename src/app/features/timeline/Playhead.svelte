<script lang="ts">
  import type { PlayheadBox } from './layout/playhead';

  /** A frame is an interval: the playhead is a rectangle around its column. */
  const { box }: { box: PlayheadBox } = $props();
</script>

<g data-playhead transform="translate({box.middle},0)">
  <rect
    x={-box.width / 2}
    y={box.top}
    width={box.width}
    height={box.bottom - box.top}
    rx={Math.min(5, box.width / 3)}
  />
  <path d="M-6,{box.top - 8}h12v3l-6,6l-6,-6z" />
</g>

<style>
  rect {
    fill: none;
    stroke: var(--ink);
    stroke-width: 1.7;
  }
  path {
    fill: var(--ink);
  }
</style>
