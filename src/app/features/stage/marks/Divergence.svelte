<svelte:options namespace="svg" />

<script lang="ts">
  import type { DivergenceMark } from '../layout/divergence';
  import Pill from './Pill.svelte';

  const { mark, scale }: { mark: DivergenceMark; scale: number } = $props();
</script>

<g class="divergence">
  <path
    d="M{mark.x},{mark.top}V{mark.bottom}"
    stroke="var(--bad)"
    stroke-width={1.6 * scale}
    stroke-dasharray="{3 * scale} {3 * scale}"
  />
  {#if mark.label !== null}<Pill mark={mark.label} />{/if}
</g>

<style>
  .divergence {
    pointer-events: none;
  }
</style>
