<script lang="ts">
  import { on } from 'svelte/events';
  import { durationText } from '../../ui/layout/duration';
  import type { Layout } from './layout/layout';
  import type { TimeScale } from './layout/time-axis';
  import { LEAST_SPAN_MS } from './layout/zoom';
  import t from '#texts/timeline';
  import type { TimeZoom } from './time-zoom.svelte';

  /** The buttons beside an axis in cluster time, and how much of it a zoomed one shows. */
  const { zoom, scale, layout }: { zoom: TimeZoom; scale: TimeScale; layout: Layout } = $props();

  const STEP = 5;
  /** The px of a wheel that double or halve the time. */
  const WHEEL_STEP = 100;
  const isWhole = $derived(zoom.range === null);
  const span = $derived(durationText(scale.spanMs));
  const buttons = $derived([
    {
      name: t().zoomInButton,
      factor: 1 / STEP,
      path: 'M-5 0H5M0-5V5',
      isOff: scale.spanMs <= LEAST_SPAN_MS,
    },
    { name: t().zoomOutButton, factor: STEP, path: 'M-5 0H5', isOff: false },
    { name: t().wholeRunButton, factor: Infinity, path: 'M-7-4V4M7-4V4M-7 0H7', isOff: false },
  ]);

  $effect(() => zoom.loadDetails());
  $effect(() => {
    zoom.followPlayhead();
  });

  /** A pinch on a touchpad arrives as a wheel with Ctrl. */
  function onwheel(event: WheelEvent): void {
    if ((!event.ctrlKey && !event.metaKey) || event.deltaY === 0) return;
    event.preventDefault();
    zoom.zoomBy(2 ** (event.deltaY / WHEEL_STEP));
  }
</script>

<p aria-live="polite" data-testid="zoom-span" style:width="{layout.left - 12}px">
  {#if !isWhole}<span role="img" aria-label={t().zoomSpan(span)}>{span}</span>{/if}
</p>
<div
  role="group"
  aria-label={t().zoomName}
  {@attach (node: HTMLElement) =>
    on(node.parentElement ?? node, 'wheel', onwheel, { passive: false })}
>
  {#each isWhole ? buttons.slice(0, 1) : buttons as { name, factor, path, isOff } (factor)}
    <button
      type="button"
      aria-label={name}
      title={name}
      aria-disabled={isOff}
      onclick={({ currentTarget, detail }) => {
        if (!isOff) zoom.zoomBy(factor);
        // After a click, Space should play, not press this button again.
        if (detail > 0) currentTarget.blur();
        else if (isWhole) currentTarget.parentElement?.querySelector('button')?.focus();
      }}
    >
      <svg viewBox="-9 -9 18 18" aria-hidden="true"><path d={path} /></svg>
    </button>
  {/each}
</div>

<style>
  p {
    position: absolute;
    top: 3px;
    color: var(--accent);
    font-weight: 600;
    line-height: 16px;
    text-align: center;
  }
  span {
    display: block;
    border-inline: 2px solid;
  }
  div {
    position: absolute;
    top: 8px;
    right: 12px;
    display: grid;
    gap: 2px;
  }
  button {
    display: grid;
    place-items: center;
    width: 30px;
    min-height: 28px;
    padding: 0;
  }
  svg {
    width: 18px;
    stroke: currentColor;
    stroke-width: 1.6;
    stroke-linecap: round;
  }
  [aria-disabled='true'] {
    color: var(--socket);
    cursor: default;
  }
  /* Only two fit at a finger's size. */
  @media (width < 1024px) {
    div {
      right: 2px;
    }
    button {
      width: 44px;
      min-height: 44px;
    }
    button:nth-child(3) {
      display: none;
    }
  }
</style>
