<script lang="ts">
  import type { Snippet } from 'svelte';
  import { reachedStep } from '#engine/reached-step';
  import Bands from './Bands.svelte';
  import EventGlyphs from './EventGlyphs.svelte';
  import FastForwards from './FastForwards.svelte';
  import StepNames from './StepNames.svelte';
  import Steps from './Steps.svelte';
  import { hasDot, namesAbove } from './layout/step-names';
  import { chooseLabels, withCurrent } from './layout/steps';
  import { targetAt, type Drawn, type Target } from './layout/target';
  import t from '#texts/timeline';
  import { scrub, type Point } from './scrub';

  /** Everything that is drawn along the frames, under one slider. */
  interface Props {
    readonly drawn: Omit<Drawn, 'labels'>;
    readonly names: readonly string[];
    readonly width: number;
    readonly frames: number;
    /** The frames that the pointer can reach. */
    readonly known?: number;
    /** Where the placeholder for hidden frames begins. */
    readonly hiddenFrom?: number;
    readonly position: number;
    /** The position, rounded up. Given separately, it spares the steps' marks a look at every paint. */
    readonly index?: number;
    /** The frame of the step that the playhead is in, which can lie ahead. */
    readonly captioned?: number | undefined;
    readonly valueText: string;
    readonly onseek: (position: number) => void;
    readonly ondrag?: (drags: boolean) => void;
    /** More rows under the bands. */
    readonly details?: Snippet;
    /** Marks on top of the slider. */
    readonly children?: Snippet;
    readonly coloursEpochs?: boolean;
    /** False where something else takes their row. */
    readonly hasLabels?: boolean;
  }
  const {
    drawn,
    names,
    width,
    frames,
    known = frames,
    hiddenFrom = frames,
    position,
    index = Math.ceil(position),
    captioned,
    valueText,
    onseek,
    ondrag,
    details,
    children,
    coloursEpochs = false,
    hasLabels = true,
  }: Props = $props();

  const { layout, scale, bands, idle, markers, marks = [], fastForwards = [] } = $derived(drawn);
  const { namesY } = $derived(layout);
  const fixedLabels = $derived((namesY === null ? chooseLabels : namesAbove)(markers, scale));
  const stops = $derived(namesY === null ? markers : markers.filter(hasDot));
  const current = $derived(stops[reachedStep(stops, captioned ?? index) ?? -1]);
  const labels = $derived.by(() => {
    if (namesY === null) return hasLabels ? withCurrent(fixedLabels, current, scale) : [];
    const isNamed =
      current === undefined || fixedLabels.some(({ frame }) => frame === current.frame);
    return isNamed ? fixedLabels : namesAbove(markers, scale, current);
  });
  /** The playhead's handle stays below the names. */
  const handleTop = $derived(namesY === null ? 0 : layout.topY - 11);
  // In most paints it moves by less than a pixel, which is not worth the browser's work.
  const playheadX = $derived(Math.round(scale.center(position)));

  /** The mouse's position in the slider. */
  let mouse = $state.raw<Point | null>(null);
  const hovered = $derived(mouse === null ? null : targetUnder(mouse));

  function targetUnder({ x, y }: Point): Target {
    return targetAt({ x: x + layout.left, y }, { ...drawn, labels });
  }
</script>

<div class="tracks" style:height="{layout.height}px">
  <div role="group" aria-label={t().tracksName}>
    <Bands {names} {coloursEpochs} {bands} {idle} {layout} {scale} until={hiddenFrom} />
    <FastForwards marks={fastForwards} y={layout.topY} />
    {@render details?.()}
    <svg width="100%" height={layout.ticksTop} role="presentation">
      <EventGlyphs {marks} y={layout.marksY} isGraded={layout.details !== null} />
    </svg>
    <Steps {markers} labels={namesY === null ? labels : []} {current} {index} {layout} />
    {#if namesY !== null}
      {const hasDots = $derived(marks.length === 0 || layout.details !== null)}
      <StepNames {markers} {labels} {current} {layout} {namesY} {hasDots} />
    {/if}
  </div>
  <!-- The element that moves has almost no style, because that is computed again for every paint. -->
  <div class="playhead" data-playhead style:transform="translateX({playheadX}px)">
    <div
      class="needle"
      style:top="{handleTop}px"
      style:height="{layout.ticksTop + 2 - handleTop}px"
    ></div>
  </div>
  <div
    class={['slider', { 'over-mark': hovered?.isMark }]}
    role="slider"
    tabindex="0"
    aria-label={t().sliderName}
    aria-valuemin={0}
    aria-valuemax={frames - 1}
    aria-valuenow={index}
    aria-valuetext={valueText}
    style:left="{layout.left}px"
    style:width="{layout.width}px"
    style:--ring-height="{layout.ticksTop}px"
    {@attach scrub({
      positionUnder: (x, y) => Math.min(known - 1, targetUnder({ x, y }).position),
      onseek,
      ondrag,
      onhover: (point) => {
        mouse = point;
      },
    })}
  ></div>
  {@render children?.()}
  {#if mouse !== null && hovered !== null}
    {const x = $derived(mouse.x + layout.left)}
    <p
      class="tooltip"
      data-testid="timeline-tooltip"
      aria-hidden="true"
      style:top="{mouse.y < 44 ? mouse.y + 14 : mouse.y - 38}px"
      style:left={x < width / 2 ? `${x + 12}px` : null}
      style:right={x < width / 2 ? null : `${width - x + 12}px`}
    >
      {hovered.tooltip}
    </p>
  {/if}
</div>

<svelte:window
  onkeydown={() => {
    mouse = null;
  }}
/>

<style>
  .tracks {
    position: relative;
    contain: layout;
    forced-color-adjust: none;
  }
  .playhead,
  .slider,
  .tooltip {
    position: absolute;
  }
  /* A mark shows inside the playhead's handle. */
  svg {
    position: absolute;
    top: 0;
    z-index: 1;
    pointer-events: none;
  }
  .playhead {
    top: 4px;
    left: -1px;
    will-change: transform;
  }
  .needle {
    position: relative;
    width: 2px;
    background: var(--ink);
  }
  .needle::before {
    content: '';
    position: absolute;
    top: -3px;
    left: -9px;
    width: 20px;
    height: 20px;
    border: 2px solid var(--ink);
    border-radius: 50%;
    background: var(--page);
  }
  .slider {
    z-index: 2;
    top: 0;
    height: 100%;
    cursor: ew-resize;
    touch-action: pan-y;
  }
  /* The handle can be taken at either end too. */
  .slider::before {
    content: '';
    position: absolute;
    inset: 0 -11px;
  }
  .over-mark {
    cursor: pointer;
  }
  .slider:focus-visible {
    outline: none;
  }
  /* The ring leaves out the row of steps, whose labels reach beyond the slider. */
  .slider:focus-visible::after {
    content: '';
    position: absolute;
    inset: 0 -12px auto;
    height: calc(var(--ring-height) + 4px);
    border: 2px solid var(--accent);
    border-radius: var(--radius-m);
  }
  .tooltip {
    z-index: 3;
    margin: 0;
    padding: 3px var(--space-2);
    border-radius: var(--radius-m);
    background: var(--ink);
    color: var(--on-ink);
    pointer-events: none;
  }
</style>
