<script lang="ts">
  import { timeline as t } from './messages/timeline';
  import { milliseconds } from '../../../i18n/words';
  import { reachedStep } from '../../../engine/reached-step';
  import { stopLabels, stopsOf, stopUnder } from './layout/steps';
  import { hideFuture } from './layout/hide-future';
  import { foldsOf } from './layout/folds';
  import { layoutOf } from './layout/layout';
  import { violationMarks, placeMarks } from './layout/marks';
  import { playheadBox } from './layout/playhead';
  import { frameScale } from './layout/scale';
  import { offsetLines } from './layout/offset-lines';
  import Bands from './Bands.svelte';
  import Folds from './Folds.svelte';
  import Marks from './Marks.svelte';
  import Names from './Names.svelte';
  import NowLayer from './NowLayer.svelte';
  import { scrub } from './scrub';
  import OffsetLines from './OffsetLines.svelte';
  import OffsetValues from './OffsetValues.svelte';
  import Transport from './Transport.svelte';
  import type { TimelineProps } from './timeline-props';
  import HoverLabel from './HoverLabel.svelte';
  import RunSelect from './RunSelect.svelte';
  import FoldStrokes from './FoldStrokes.svelte';
  import Branches from './Branches.svelte';
  import InvariantViolations from './InvariantViolations.svelte';
  import BranchButtons from './BranchButtons.svelte';
  import StepButtons from './StepButtons.svelte';

  const {
    overview: whole,
    run,
    position,
    view,
    frames,
    width,
    playing,
    speed,
    label,
    phone = false,
    blankAfter = null,
    shown = null,
    onseek,
    ondrag,
    onplay,
    onspeed,
    onstep,
    onbeat,
    onend,
    onopenrun,
    ahead,
  }: TimelineProps = $props();

  const until = $derived(blankAfter === null ? frames : Math.min(frames, blankAfter + 1));
  const overview = $derived(until === frames ? whole : hideFuture(whole, until));
  const brokers = $derived(overview.brokers);
  /** Lines and list of the other runs come with the first relative. */
  const relatives = $derived(run.family.length - 1);
  const layout = $derived(layoutOf({ width, brokers: brokers.length, branches: relatives, phone }));
  const folds = $derived(foldsOf(overview.gaps, layout.width, frames));
  const scale = $derived(
    frameScale({ left: layout.left, width: layout.width, frames, slots: folds }),
  );
  const viewBox = $derived(`0 0 ${width} ${layout.height}`);
  const steps = $derived(offsetLines(overview, layout, scale, until));
  const index = $derived(Math.ceil(position));
  const broken = $derived(violationMarks(run.invariants, scale, until));
  const marks = $derived(placeMarks(overview.marks, broken, scale));
  const stops = $derived(stopsOf(run.beats, run.questions, scale, until));
  const edges = $derived({ left: layout.left - 24, right: width - 8 });
  const labels = $derived(stopLabels(stops, edges));
  const beat = $derived(reachedStep(run.beats, index));
  const restingPlayhead = $derived(playheadBox(index, layout, scale));

  // The playhead's handle can be dragged too.
  const sliderTop = $derived(layout.playhead.top - 8);

  let hovered = $state<number | null>(null);
  /** Names of beats that have no room on the rail are said here, with their time. */
  const underBeat = $derived(run.beats.find(({ frame }) => frame === hovered));
  const hoveredBeat = $derived(
    underBeat && `${underBeat.name}, t = ${milliseconds(underBeat.nowMs)}`,
  );
  const here = $derived(beat === null ? undefined : run.beats[beat]);
  const place = $derived(
    here === undefined ? label : t().beat4(label, here.frame < index ? t().after : '', here.name),
  );

  function frameUnder(x: number, y: number): number {
    const onRail = layout.rail !== null && y > layout.playhead.bottom + 2;
    return (onRail ? stopUnder(x, stops, labels) : null) ?? scale.frameAt(x);
  }
</script>

<div class="timeline" class:phone data-timeline>
  <div class="head" style:padding-right="{width - scale.right}px">
    {#if !phone}
      <Transport
        {playing}
        {speed}
        atStart={index <= 0}
        atEnd={index >= frames - 1}
        {onplay}
        {onspeed}
        {onstep}
        {onbeat}
        {onend}
      />
    {/if}
    <p class="label">{label}</p>
    {#if ahead !== undefined && hovered === null}<div class="ahead">{@render ahead()}</div>{/if}
    {#if !phone}
      <HoverLabel marks={overview.marks} {hovered} {until} beat={hoveredBeat} />
    {/if}
    {#if relatives > 0}
      <RunSelect {run} {layout} {scale} {until} {phone} {onopenrun} />
    {/if}
  </div>
  <!-- The lines are what is slow to paint, and do not change with the playhead: they have a layer of their own. -->
  <div class="tracks" role="group" aria-label={t().tracks} style:height="{layout.height}px">
    <svg width={layout.left} height={layout.height} role="presentation">
      <Names {brokers} {layout} {view} />
    </svg>
    <Bands {overview} {layout} {scale} {until} playhead={restingPlayhead}>
      <Folds folds={folds.filter(({ frame }) => frame < until)} {layout} {scale} />
      {#snippet over()}
        {#if overview.gaps.length > folds.length}
          <FoldStrokes
            gaps={overview.gaps}
            {folds}
            {layout}
            {scale}
            {until}
            playhead={restingPlayhead}
          />
        {/if}
      {/snippet}
    </Bands>
    <svg {width} height={layout.height} {viewBox} class="layer" aria-hidden="true"
      ><OffsetLines {steps} /></svg
    >
    <svg {width} height={layout.height} {viewBox} role="presentation">
      <OffsetValues {steps} playhead={restingPlayhead} />
      <Marks {marks} y={layout.events} />
      {#if layout.rail !== null && relatives > 0}
        <Branches {run} {layout} {scale} {until} />
      {/if}
    </svg>
  </div>
  <NowLayer
    {width}
    {layout}
    {scale}
    {until}
    {stops}
    {labels}
    {edges}
    {position}
    {hovered}
    {shown}
    current={beat === null ? null : (run.beats[beat] ?? null)}
  />
  <div
    class="slider"
    role="slider"
    tabindex="0"
    aria-label={t().timeline}
    aria-valuemin={0}
    aria-valuemax={frames - 1}
    aria-valuenow={index}
    aria-valuetext={place}
    title={hoveredBeat}
    style:left="{layout.left}px"
    style:width="{layout.width}px"
    style:top="{sliderTop}px"
    style:height="{layout.height - sliderTop}px"
    style:--ring="{layout.playhead.bottom - sliderTop}px"
    {@attach scrub({
      frameUnder: (x, y) => frameUnder(x + layout.left, y + sliderTop),
      onseek: (frame) => {
        onseek(frame);
      },
      ondrag,
      onhover: (frame) => {
        hovered = frame;
      },
    })}
  ></div>
  {#if broken.length > 0}
    <InvariantViolations {broken} {layout} right={scale.start(until)} {width} {onseek} />
  {/if}
  {#if relatives > 0}
    <BranchButtons {run} {layout} {scale} {until} {onopenrun} />
  {/if}
  {#if phone}
    <StepButtons beats={run.beats} {beat} {index} {onbeat} {onseek} />
  {/if}
</div>

<style>
  .timeline {
    position: relative;
    background: var(--surface);
    color: var(--ink);
    user-select: none;
    -webkit-user-select: none;
  }
  .tracks > :global(svg) {
    position: absolute;
    inset: 0 auto auto 0;
    contain: layout paint;
  }
  .tracks > :global(.over) {
    z-index: 1;
    pointer-events: none;
  }
  .layer {
    will-change: transform;
  }
  .head {
    position: absolute;
    z-index: 1;
    inset: 0 var(--beside-head, 0) auto 8px;
    pointer-events: none;
    height: 36px;
    display: flex;
    align-items: center;
  }
  .label {
    flex: none;
    max-width: calc(100% - 350px);
    margin: 0 0 0 10px;
    font-size: 12px;
    white-space: nowrap;
    overflow: hidden;
    text-overflow: ellipsis;
    font-variant-numeric: tabular-nums;
  }
  .ahead {
    min-width: 0;
    margin-left: 18px;
    overflow: hidden;
  }
  .phone .head {
    inset: 0 0 auto 12px;
    height: 24px;
  }
  .phone .label {
    max-width: 55%;
    margin: 0 auto 0 0;
  }
  .slider {
    position: absolute;
    cursor: ew-resize;
    touch-action: pan-y;
  }
  .slider:focus-visible {
    outline: none;
  }
  /* Around the tracks alone: the outer names of beats reach beyond the slider. */
  .slider:focus-visible::after {
    content: '';
    display: block;
    height: var(--ring);
    border-radius: 6px;
    outline: 2px solid var(--accent);
    outline-offset: 1px;
  }
</style>
