<script lang="ts">
  import type { Snippet } from 'svelte';
  import { observeSize } from '../../ui/observe-size';

  /** Arranges the playback controls and the tracks. It sets its own height. */
  interface Props {
    /** By default the timeline fills the width of its parent. */
    readonly width?: number | undefined;
    /** Receives the width of the tracks, and whether the controls are above them. */
    readonly children: Snippet<[number, boolean]>;
  }
  const { children, ...given }: Props = $props();

  /** In a timeline narrower than this, the controls are above the tracks instead of beside them. */
  const STACK_BELOW = 640;
  const CONTROLS_WIDTH = 190;

  let measuredWidth = $state(0);
  const width = $derived(given.width ?? measuredWidth);
  const stacked = $derived(width < STACK_BELOW);
</script>

<div
  class="timeline"
  data-timeline
  style:grid-template-columns={stacked ? '100%' : `${CONTROLS_WIDTH}px minmax(0, 1fr)`}
  {@attach observeSize((size) => {
    measuredWidth = size.width;
  })}
>
  {#if width > 0}{@render children(stacked ? width : width - CONTROLS_WIDTH, stacked)}{/if}
</div>

<style>
  .timeline {
    position: relative;
    display: grid;
    min-height: 104px;
    background: var(--page);
    color: var(--ink2);
    font-size: var(--text-xs);
    user-select: none;
    -webkit-user-select: none;
  }
</style>
