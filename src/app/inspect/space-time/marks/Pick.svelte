<svelte:options namespace="svg" />

<script lang="ts">
  import type { Snippet } from 'svelte';
  import { grow, type Box } from '#drawing/layout/geometry';

  interface Props {
    /** A sentence. */
    readonly label: string;
    /** The mark's own words. Voice control finds the mark by these, so its name must have them. */
    readonly shown?: string | undefined;
    /** Where its ring stands; null: the mark shows by itself that it is selected. */
    readonly box: Box | null;
    readonly selected: boolean;
    /** Whether Tab reaches it: names do, and what the playhead is about. */
    readonly reached: boolean;
    readonly onpick: () => void;
    readonly children: Snippet;
  }
  const { label, shown = '', box, selected, reached, onpick, children }: Props = $props();

  const ring = $derived(box === null ? null : grow(box, 3));

  function press(event: KeyboardEvent): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.key !== 'Enter' && event.key !== ' ') return;
    onpick();
    event.preventDefault();
    event.stopPropagation();
  }
</script>

<g
  role="button"
  tabindex={reached ? 0 : -1}
  aria-label={label.includes(shown) ? label : `${label} (${shown})`}
  aria-pressed={selected}
  class={{ selected }}
  onclick={onpick}
  onkeydown={press}
>
  <title>{label}</title>
  {@render children()}
  {#if ring !== null}
    <rect class="ring" x={ring.x} y={ring.y} width={ring.width} height={ring.height} rx="6" />
  {/if}
</g>

<style>
  g {
    cursor: pointer;
    outline: none;
  }
  .ring {
    fill: none;
    stroke: none;
    stroke-width: 2;
    pointer-events: none;
  }
  g:hover > .ring {
    stroke: var(--wire);
  }
  .selected > .ring {
    stroke: var(--ink);
  }
  g:focus-visible > .ring {
    stroke: var(--focus, var(--accent));
  }
</style>
