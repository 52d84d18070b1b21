<svelte:options namespace="svg" />

<script lang="ts">
  import { onDestroy } from 'svelte';
  import { grow } from '../../../ui/layout/geometry';
  import { firstAfterKey, firstAround, type MiniMap } from '../layout/mini-map';
  import t from '#texts/descriptions';
  import { getStage } from './context';
  import { verticalPath } from '../layout/paths';

  interface Props {
    readonly map: MiniMap;
    /** Scrolls the logs to an offset, or to their end without one. With this handler, the mini-map is a scroll bar. */
    readonly onwindow: ((offset?: number) => void) | undefined;
  }
  const { map, onwindow }: Props = $props();

  type Pointing = PointerEvent & { currentTarget: SVGRectElement };

  const { id } = getStage();
  const area = $derived(grow(map.bar, 10));

  // Scroll the logs back to their end, since nothing else could. A microtask is used because Svelte's state is stale in a teardown.
  onDestroy(() => {
    if (onwindow !== undefined) queueMicrotask(onwindow);
  });

  /** The first offset that was last requested, until the worker's frames for it arrive. The next key press scrolls from there. */
  let target = $state<number | null>(null);
  const position = $derived(Math.min(target ?? map.first, map.latest));

  $effect(() => {
    if (position === map.first) target = null;
  });

  function moveTo(first: number): void {
    const held = first < map.latest ? Math.max(0, first) : undefined;
    target = held ?? Infinity;
    onwindow?.(held);
  }

  function onkeydown(event: KeyboardEvent): void {
    const first = firstAfterKey({ ...map, first: position }, event.key);
    if (first === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    event.stopPropagation();
    moveTo(first);
  }

  function onpointermove({ clientX, currentTarget, pointerId }: Pointing): void {
    if (!currentTarget.hasPointerCapture(pointerId)) return;
    const { left, width } = currentTarget.getBoundingClientRect();
    moveTo(firstAround(map, area.x + ((clientX - left) / width) * area.width));
  }

  function onpointerdown(event: Pointing): void {
    if (event.button !== 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    onpointermove(event);
  }
</script>

<g opacity={map.opacity} data-testid="mini-map">
  <title>{map.description}</title>
  <rect {...map.bar} rx="3" fill="var(--line)" />
  <rect {...map.thumb} rx="3" fill="var(--ink3)" />
  <path
    d={verticalPath(map.highWatermarkX, map.bar.y - 2, map.bar.y + 6)}
    stroke="var(--accent)"
    stroke-width="2.5"
  />
  {#if onwindow !== undefined}
    <rect
      class="area"
      {...area}
      role="scrollbar"
      tabindex="0"
      aria-label={t().windowName}
      aria-controls={id}
      aria-orientation="horizontal"
      aria-valuemin="0"
      aria-valuemax={map.latest}
      aria-valuenow={map.first}
      aria-valuetext={map.description}
      {onkeydown}
      {onpointerdown}
      {onpointermove}
    />
    <rect class="ring" {...grow(map.bar, 2)} rx="5" />
  {/if}
</g>

<style>
  .area {
    fill: transparent;
    cursor: pointer;
    outline: none;
    touch-action: pan-y;
  }
  .ring {
    fill: none;
    stroke-width: 2;
    pointer-events: none;
  }
  .area:focus-visible + .ring {
    stroke: var(--focus, var(--accent));
  }
</style>
