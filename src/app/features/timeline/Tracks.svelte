<script lang="ts">
  import { reachedStep } from '../../../engine/reached-step';
  import type { Overview, RunInfo } from '../../../worker/protocol';
  import { getRunContext } from '../../run/context';
  import Bands from './Bands.svelte';
  import Branches from './Branches.svelte';
  import Details from './Details.svelte';
  import InvariantViolations from './InvariantViolations.svelte';
  import Steps from './Steps.svelte';
  import { bandOf } from './layout/bands';
  import { clockText } from './layout/clock';
  import { hideFuture } from './layout/hide-future';
  import { idleMarks } from './layout/idle-time';
  import { layoutOf } from './layout/layout';
  import { drawnUntil, notableGaps, roomFor } from './layout/live';
  import { violationMarks } from './layout/marks';
  import { frameScale } from './layout/scale';
  import { chooseLabels, markersOf, withCurrent } from './layout/steps';
  import { targetAt, type Target } from './layout/target';
  import { timeline as t } from './messages/timeline';
  import { scrub, type Point } from './scrub';

  /** Everything that is drawn along the frames, under one slider. */
  interface Props {
    readonly run: RunInfo;
    readonly overview: Overview;
    readonly width: number;
    readonly detailed: boolean;
    readonly stacked: boolean;
    readonly touch: boolean;
    readonly shown: { readonly from: number; readonly to: number } | null;
  }
  const { run, overview: whole, width, detailed, stacked, touch, shown }: Props = $props();
  const { session, player, predictions } = getRunContext();

  // None of this is recomputed when the playhead moves, unless it passes a question.
  const known = $derived(player.isLive ? drawnUntil(session.index) : run.frames);
  const hiddenFrom = $derived((predictions.nextUnansweredAt ?? Infinity) + 1);
  const until = $derived(Math.min(known, hiddenFrom));
  const overview = $derived(until >= whole.frames ? whole : hideFuture(whole, until));
  const liveFrom = $derived(run.live.from);
  const room = $derived(liveFrom === null ? run.frames : roomFor(known));
  const names = $derived(whole.brokers.map((broker) => t().brokerRow(broker)));
  const layout = $derived(layoutOf({ width, names, detailed, touch }));
  const scale = $derived(frameScale({ left: layout.left, width: layout.width, frames: room }));
  const bands = $derived(overview.brokers.map((broker) => bandOf(overview, broker, scale, until)));
  const idle = $derived(idleMarks(notableGaps(overview.gaps, liveFrom), scale));
  const violations = $derived(violationMarks(run.invariants, scale, until));
  const markers = $derived(markersOf(run, overview, scale, until));
  const fixedLabels = $derived(chooseLabels(markers, scale));

  const { index } = $derived(session);
  const current = $derived(markers[reachedStep(markers, index) ?? -1]);
  const labels = $derived(withCurrent(fixedLabels, current, scale));
  const frameMs = $derived(session.moment?.frame.view.nowMs ?? whole.startMs);
  const valueText = $derived.by(() => {
    const time = clockText(frameMs - whole.startMs, true);
    const position = t().position(index, run.frames - 1, time);
    const step = run.beats[reachedStep(run.beats, index) ?? -1];
    if (step === undefined) return position;
    return (step.frame < index ? t().positionAfterStep : t().positionAtStep)(position, step.name);
  });

  /** The mouse's position in the slider. */
  let mouse = $state.raw<Point | null>(null);
  const hovered = $derived(mouse === null ? null : targetUnder(mouse));

  function targetUnder({ x, y }: Point): Target {
    const drawn = { overview, layout, scale, until, bands, idle, markers, labels };
    return targetAt({ x: x + layout.left, y }, drawn);
  }
</script>

<div class="tracks" style:height="{layout.height}px">
  <div role="group" aria-label={t().tracksName}>
    <Bands
      {names}
      {bands}
      {idle}
      {layout}
      {scale}
      until={hiddenFrom < known ? until : room}
      {detailed}
    />
    {#if layout.details !== null}
      <Details {overview} rows={layout.details} {scale} {until} />
    {/if}
    <Steps {markers} {labels} {current} {index} {layout} />
  </div>
  {#if shown !== null}
    <div
      class="shown"
      style:left="{scale.start(shown.from)}px"
      style:width="{Math.max(0, Math.min(shown.to, until) - shown.from) * scale.column}px"
      style:top="{layout.ticksTop}px"
    ></div>
  {/if}
  <div
    class="playhead"
    data-playhead
    style:height="{layout.ticksTop + 2}px"
    style:transform="translateX({scale.center(session.position)}px)"
  ></div>
  <div
    class="slider"
    class:over-step={hovered?.isStep}
    role="slider"
    tabindex="0"
    aria-label={t().sliderName}
    aria-valuemin={0}
    aria-valuemax={run.frames - 1}
    aria-valuenow={index}
    aria-valuetext={valueText}
    style:left="{layout.left}px"
    style:width="{layout.width}px"
    style:--ring-height="{layout.ticksTop}px"
    {@attach scrub({
      frameUnder: (x, y) => Math.min(known - 1, targetUnder({ x, y }).frame),
      onseek: player.seek,
      ondrag: player.drag,
      onhover: (_, point) => {
        mouse = point ?? null;
      },
    })}
  ></div>
  <InvariantViolations {violations} right={scale.start(until)} {width} onseek={player.seek} />
  {#if mouse !== null && hovered !== null}
    {@const x = mouse.x + layout.left}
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
{#if run.family.length > 1}
  <Branches {run} {scale} {until} {width} {stacked} />
{/if}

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
  .shown,
  .playhead,
  .slider,
  .tooltip {
    position: absolute;
  }
  .shown {
    height: 6px;
    border: 2px solid var(--accent);
    border-top: 0;
  }
  .playhead {
    top: 4px;
    left: -1px;
    width: 2px;
    background: var(--ink);
    will-change: transform;
  }
  .playhead::before {
    content: '';
    position: absolute;
    top: -3px;
    left: -5px;
    width: 12px;
    height: 12px;
    border-radius: 50%;
    background: var(--ink);
  }
  .slider {
    z-index: 2;
    top: 0;
    height: 100%;
    cursor: ew-resize;
    touch-action: pan-y;
  }
  .over-step {
    cursor: pointer;
  }
  .slider:focus-visible {
    outline: none;
  }
  /* The ring leaves out the row of steps, whose labels reach beyond the slider. */
  .slider:focus-visible::after {
    content: '';
    position: absolute;
    inset: 8px -4px auto;
    height: calc(var(--ring-height) - 6px);
    border: 2px solid var(--accent);
    border-radius: 8px;
  }
  .tooltip {
    z-index: 3;
    margin: 0;
    padding: 3px 8px;
    border-radius: 6px;
    background: var(--ink);
    color: var(--surface);
    pointer-events: none;
  }
</style>
