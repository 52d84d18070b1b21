<svelte:options namespace="svg" />

<script lang="ts">
  import type { Box } from '../../../ui/layout/geometry';
  import type { ColumnSpan } from '../../stage/stage-props';

  /** The outline of a column that has just been opened. It widens over the brokers, and fades. */
  const { from, to }: { from: ColumnSpan; to: Box } = $props();
</script>

<rect {...to} rx="9" style:--x="{from.x * 100}%" style:--width="{from.width * 100}%" />

<style>
  rect {
    fill: var(--accent);
    fill-opacity: 0.12;
    stroke: var(--accent);
    stroke-width: 2;
    opacity: 0;
    pointer-events: none;
  }
  @media (prefers-reduced-motion: no-preference) {
    rect {
      animation: widen 450ms ease-out;
    }
  }
  @keyframes widen {
    0% {
      x: var(--x);
      width: var(--width);
    }
    0%,
    70% {
      opacity: 1;
    }
  }
</style>
