<svelte:options namespace="svg" />

<script lang="ts" module>
  import { MediaQuery } from 'svelte/reactivity';

  const smallScreen = new MediaQuery('width < 1024px');
</script>

<script lang="ts">
  import type { Snippet } from 'svelte';
  import { grow, type Box } from '../../../ui/layout/geometry';
  import { touchArea, type TouchSpace } from '../layout/touch';

  interface Props {
    /** A sentence. */
    readonly label: string;
    readonly box: Box;
    readonly rx: number;
    readonly scale: number;
    readonly selected: boolean;
    /** On a small screen the mark takes so much as a finger needs from this side; null: it is large enough. */
    readonly touch?: TouchSpace | null;
    readonly onselect: () => void;
    /** -1: reached by pointer or by arrows from its lane. */
    readonly tabindex?: 0 | -1;
    /** Returns true when it used the key. */
    readonly onkey?: (key: string, target: SVGGElement) => boolean;
    readonly children: Snippet;
  }
  const {
    label,
    box,
    rx,
    scale,
    selected,
    touch = null,
    onselect,
    tabindex = 0,
    onkey,
    children,
  }: Props = $props();

  /** Pointer or focus have been here. Most marks never need their ring, and it would move with every frame. */
  let visited = $state(false);

  function visit(): void {
    visited = true;
  }

  function press(event: KeyboardEvent & { currentTarget: SVGGElement }): void {
    if (event.ctrlKey || event.metaKey || event.altKey) return;
    const pressed = event.key === 'Enter' || event.key === ' ';
    if (!pressed && onkey?.(event.key, event.currentTarget) !== true) return;
    if (pressed) onselect();
    event.preventDefault();
    event.stopPropagation();
  }
</script>

<g
  role="button"
  {tabindex}
  aria-label={label}
  aria-pressed={selected}
  class="selectable"
  class:selected
  onclick={onselect}
  onkeydown={press}
  onpointerover={visit}
  onfocusin={visit}
>
  {#if touch !== null && smallScreen.current}{@const { x, y, width, height } = touchArea(
      box,
      touch,
    )}<rect class="touch" {x} {y} {width} {height} />{/if}
  {@render children()}
  {#if selected || visited}{@const ring = grow(box, 2.5 * scale)}
    <rect
      class="ring"
      x={ring.x}
      y={ring.y}
      width={ring.width}
      height={ring.height}
      rx={rx + 2 * scale}
      stroke-width={2.2 * scale}
    />{/if}
</g>

<style>
  .selectable {
    cursor: pointer;
    outline: none;
  }
  .ring {
    fill: none;
    stroke: none;
    pointer-events: none;
  }
  .touch {
    fill: none;
    pointer-events: all;
  }
  .selectable:hover > .ring {
    stroke: var(--line2);
  }
  .selected > .ring {
    stroke: var(--ink);
  }
  .selectable:focus-visible > .ring {
    stroke: var(--focus, var(--accent));
    stroke-dasharray: none;
    paint-order: stroke;
  }
</style>
