<svelte:options namespace="svg" />

<script lang="ts">
  import { onDestroy } from 'svelte';
  import { stage as t } from '../messages/stage';
  import type { StageLayout } from '../layout/layout';
  import type { MiniMapMark } from '../layout/mini-map';
  import { grow, middleOf, rightOf } from '../../../ui/layout/geometry';
  import { firstAfterKey, firstAround } from '../layout/window-moves';

  /** Makes a scroll bar of the mini-map: the bar is dragged, an arrow goes on by a window. */
  interface Props {
    readonly mark: MiniMapMark;
    readonly layout: StageLayout;
    /** Id of the stage. */
    readonly stage: string;
    readonly onwindow: (offset?: number) => void;
  }
  const { mark, layout, stage, onwindow }: Props = $props();

  type Pointing = PointerEvent & { currentTarget: SVGRectElement };

  const k = $derived(layout.scale);
  const place = $derived(layout.miniMap);
  const area = $derived(grow(place, (layout.phone ? 20 : 10) * k));
  const ring = $derived(grow(place, 4 * k));
  let drags = false;

  // No window stays held where nothing could move it again.
  onDestroy(() => {
    // Afterwards: during a teardown Svelte answers with the state of before, and the session would keep that.
    queueMicrotask(onwindow);
  });

  function moveTo(first: number): void {
    onwindow(first < mark.latest ? Math.max(0, first) : undefined);
  }

  function onkeydown(event: KeyboardEvent): void {
    const first = firstAfterKey(mark, event.key);
    if (first === undefined || event.ctrlKey || event.metaKey || event.altKey) return;
    event.preventDefault();
    event.stopPropagation();
    moveTo(first);
  }

  function xOf({ clientX, currentTarget }: Pointing): number {
    const { left, width } = currentTarget.getBoundingClientRect();
    return area.x + ((clientX - left) / width) * area.width;
  }

  function onpointerdown(event: Pointing): void {
    if (event.button !== 0) return;
    const x = xOf(event);
    const side = x < mark.whole.x ? -1 : x > rightOf(mark.whole) ? 1 : 0;
    drags = side === 0;
    event.currentTarget.setPointerCapture(event.pointerId);
    moveTo(drags ? firstAround(mark, x) : mark.first + side * mark.records);
  }

  function onpointermove(event: Pointing): void {
    if (drags) moveTo(firstAround(mark, xOf(event)));
  }
</script>

<path
  d="M{place.x + 3 * k},{middleOf(place)}l{7 * k},{-4.5 * k}v{9 * k}z"
  fill="var({mark.first > 0 ? '--accent' : '--line2'})"
/>
<path
  d="M{rightOf(place) - 3 * k},{middleOf(place)}l{-7 * k},{-4.5 * k}v{9 * k}z"
  fill="var({mark.first < mark.latest ? '--accent' : '--line2'})"
/>
<rect
  class="area"
  x={area.x}
  y={area.y}
  width={area.width}
  height={area.height}
  role="scrollbar"
  tabindex="0"
  aria-label={t().windowOfTheLogs}
  aria-controls={stage}
  aria-orientation="horizontal"
  aria-valuemin="0"
  aria-valuemax={mark.latest}
  aria-valuenow={mark.first}
  aria-valuetext={t().atOffset(mark.first)}
  {onkeydown}
  {onpointerdown}
  {onpointermove}
  onlostpointercapture={() => {
    drags = false;
  }}
/>
<rect
  x={ring.x}
  y={ring.y}
  width={ring.width}
  height={ring.height}
  rx={4 * k}
  stroke-width={2 * k}
/>

<style>
  rect {
    fill: none;
    pointer-events: none;
  }
  .area {
    cursor: pointer;
    outline: none;
    pointer-events: all;
    touch-action: pan-y;
  }
  .area:hover + rect {
    stroke: var(--line2);
  }
  .area:focus-visible + rect {
    stroke: var(--focus, var(--accent));
  }
</style>
