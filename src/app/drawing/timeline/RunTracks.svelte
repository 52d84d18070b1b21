<script lang="ts" module>
  import { Chunk } from '../../ui/chunk.svelte';

  const faultChunk = new Chunk(() => import('./FaultBars.svelte'));
</script>

<script lang="ts">
  import type { Highlight } from '#core/subject';
  import { reachedStep } from '#engine/reached-step';
  import type { Overview, RunInfo } from '#worker/protocol/index';
  import { isOwn } from '#worker/protocol/run-kind';
  import { getRunContext } from '../../run/context';
  import Branches from './Branches.svelte';
  import Details from './Details.svelte';
  import InvariantViolations from './InvariantViolations.svelte';
  import { clockText } from './layout/clock';
  import { drawnUntil } from './layout/live';
  import { violationMarks } from './layout/marks';
  import { showsTime, spanOf } from './layout/time-axis';
  import t from '#texts/timeline';
  import Tracks from './Tracks.svelte';
  import UnderReplicated from './UnderReplicated.svelte';
  import { timeAt } from '#engine/frame-times';
  import { TimeZoom } from './time-zoom.svelte';
  import Zoom from './Zoom.svelte';
  import { motionOf } from '../../run/motion';
  import { drawnRun } from './layout/drawn-run';
  import { shownSteps } from '../../run/shown-steps';

  /** The tracks of the run in context. */
  interface Props {
    readonly run: RunInfo;
    readonly overview: Overview;
    readonly width: number;
    readonly detailed: boolean;
    readonly stacked: boolean;
    readonly isCompact: boolean;
    readonly editsFaults: boolean;
    readonly touch: boolean;
    readonly shown: { readonly from: number; readonly to: number } | null;
  }
  const {
    run,
    overview: whole,
    width,
    detailed,
    stacked,
    isCompact,
    editsFaults,
    touch,
    shown,
  }: Props = $props();
  const { session, player, prompts, detail, narrative, caption, commands } = getRunContext();

  // A challenge must not be solved by deleting its fault.
  const isEditable = $derived(editsFaults && isOwn(run) && !commands.isInChallenge);
  const faults = $derived(isEditable || run.kind === 'tryIt' ? run.faults : null);
  const hasFaults = $derived(faults !== null && faults.bars.length > 0);
  const FaultBars = $derived((hasFaults ? faultChunk.load() : faultChunk).module?.default);
  let faultBars = $state<{ heldSpanMs(): number | null }>();

  // None of this is recomputed when the playhead moves, unless it passes a question or plays its answer.
  const known = $derived.by(() => {
    if (player.isLive) return drawnUntil(session.index);
    // A challenge can start at an earlier step, and the rest of the lesson may be its solution.
    const challenge = commands.isInChallenge && !isOwn(run) ? run.conclusion : null;
    return challenge === null ? run.frames : challenge.startsAt + 1;
  });
  const heldSpanMs = $derived(faultBars?.heldSpanMs() ?? null);
  const hasBars = $derived(hasFaults || heldSpanMs !== null);
  /** The length of the axis if that is in cluster time. */
  const wholeMs = $derived(
    run.faults !== null && showsTime(run, hasBars)
      ? spanOf(run, timeAt(run.faults.times, known - 1))
      : null,
  );
  const zoom = new TimeZoom({ session, player }, () => wholeMs);
  // As a text, so that the tracks are laid out again only when a highlight is introduced.
  const withheldText = $derived(
    [
      ...(session.moment?.frame.staging.withheld ?? []),
      ...(detail.coloursEpochs ? [] : ['leaderEpoch']),
    ].join(),
  );
  const steps = $derived(shownSteps({ run, partition: session.partition }));
  // One computation, because Svelte visits every mark once for each path that leads to it from the run.
  const drawn = $derived(
    drawnRun({
      run,
      whole,
      known,
      wholeMs,
      heldSpanMs,
      range: zoom.range,
      details: zoom.details,
      unrevealed: prompts.unrevealed,
      steps,
      withheld: withheldText.split(',') as Highlight[],
      isCompact,
      width,
      detailed,
      touch,
    }),
  );
  const { overview, layout, scale, byTime, until, offsetsUntil, markers, names } = $derived(drawn);
  const violations = $derived(
    violationMarks(
      detail.level === 'internals' ? run.invariants : [],
      scale,
      offsetsUntil,
      session.partition,
    ),
  );
  const { index } = $derived(session);
  // In motion, the slider's text changes only with its frame.
  const shownMs = $derived.by(() => {
    const { moment } = session;
    if (moment === null) return whole.startMs;
    return player.moving || player.dragging ? moment.frame.view.nowMs : motionOf(moment).nowMs;
  });
  const captioned = $derived(
    caption.step?.frame ??
      markers.find(({ kind, frame }) => kind === 'step' && frame >= index && run.kind !== 'tryIt')
        ?.frame,
  );
  const valueText = $derived.by(() => {
    const time = clockText(shownMs - whole.startMs, true);
    const frame = t().position(index, run.frames - 1, time);
    // The overview of a long run has only samples, so the count comes from the frame.
    const count = session.moment?.frame.cluster?.partitions.filter(
      (each) => each.isUnderReplicated,
    ).length;
    const position = count === undefined ? frame : t().positionUnderReplicated(frame, count);
    const step = steps[reachedStep(steps, index) ?? -1];
    if (step === undefined) return position;
    return (step.frame < index ? t().positionAfterStep : t().positionAtStep)(position, step.name);
  });

  function seek(position: number): void {
    player.seek(position);
  }
</script>

<Tracks
  {drawn}
  coloursEpochs={detail.coloursEpochs}
  hasLabels={!hasBars}
  {names}
  {width}
  frames={run.frames}
  {known}
  hiddenFrom={until < known ? until : scale.frames}
  position={session.position}
  {index}
  {captioned}
  {valueText}
  onseek={seek}
  ondrag={player.drag}
>
  {#snippet details()}
    {#if whole.underReplicated !== undefined}
      <UnderReplicated {overview} {layout} {scale} {until} />
    {:else if layout.details !== null}
      <Details
        overview={drawn.upTo(offsetsUntil)}
        rows={layout.details}
        {scale}
        until={offsetsUntil}
      />
    {/if}
  {/snippet}
  {#if shown !== null}
    <div
      class="shown"
      style:left="{scale.start(shown.from)}px"
      style:width="{Math.max(
        0,
        scale.start(Math.min(shown.to, until)) - scale.start(shown.from),
      )}px"
      style:top="{layout.ticksTop}px"
    ></div>
  {/if}
  <InvariantViolations
    {violations}
    isKnownGap={({ invariants }) =>
      invariants.every((each) => narrative.accountOf(each.id, each)?.isKnownGap)}
    right={scale.start(until)}
    {width}
    onseek={seek}
  />
  {#if run.family.length > 1}
    <Branches {run} {scale} until={known} {stacked} />
  {/if}
  {#if byTime !== null}<Zoom {zoom} scale={byTime} {layout} />{/if}
</Tracks>
{#if faults !== null && byTime !== null && FaultBars !== undefined}
  <FaultBars
    bind:this={faultBars}
    {faults}
    scale={byTime}
    {until}
    {layout}
    {isEditable}
    isZoomed={zoom.range !== null}
  />
{/if}

<style>
  .shown {
    position: absolute;
    height: 6px;
    border: 2px solid var(--accent);
    border-top: 0;
  }
</style>
