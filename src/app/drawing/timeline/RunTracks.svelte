<script lang="ts" module>
  import { Chunk } from '../../ui/chunk.svelte';

  const faultChunk = new Chunk(() => import('./FaultBars.svelte'));
</script>

<script lang="ts">
  import { reachedStep } from '../../../engine/reached-step';
  import { isUserLessonId } from '../../../lessons/user-lesson';
  import type { Overview, RunInfo } from '../../../worker/protocol';
  import { getRunContext } from '../../run/context';
  import Branches from './Branches.svelte';
  import Details from './Details.svelte';
  import InvariantViolations from './InvariantViolations.svelte';
  import { bandOf } from './layout/bands';
  import { clockText } from './layout/clock';
  import { hideFuture } from './layout/hide-future';
  import { idleMarks } from './layout/idle-time';
  import { layoutOf } from './layout/layout';
  import { drawnUntil, notableGaps, roomFor } from './layout/live';
  import { violationMarks } from './layout/marks';
  import { frameScale } from './layout/scale';
  import { markersOf } from './layout/steps';
  import { showsTime, spanOf, timeAt, timeScale } from './layout/time-axis';
  import { underReplicatedName } from './layout/under-replicated';
  import { timeline as t } from './messages/timeline';
  import Tracks from './Tracks.svelte';
  import UnderReplicated from './UnderReplicated.svelte';

  /** The tracks of the run in context. */
  interface Props {
    readonly run: RunInfo;
    readonly overview: Overview;
    readonly width: number;
    readonly detailed: boolean;
    readonly stacked: boolean;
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
    editsFaults,
    touch,
    shown,
  }: Props = $props();
  const { session, player, predictions, detail, narrative, commands } = getRunContext();

  // A challenge must not be solved by deleting its fault.
  const isEditable = $derived(editsFaults && run.isOwn && !commands.isInChallenge);
  const faults = $derived(isEditable || run.tryIt !== null ? run.faults : null);
  const hasFaults = $derived(faults !== null && faults.bars.length > 0);
  const FaultBars = $derived((hasFaults ? faultChunk.load() : faultChunk).module?.default);
  let faultBars = $state<{ heldSpanMs(): number | null }>();

  // None of this is recomputed when the playhead moves, unless it passes a question.
  const known = $derived(player.isLive ? drawnUntil(session.index) : run.frames);
  const hiddenFrom = $derived((predictions.nextUnansweredAt ?? Infinity) + 1);
  const until = $derived(Math.min(known, hiddenFrom));
  const overview = $derived(until >= whole.frames ? whole : hideFuture(whole, until));
  const liveFrom = $derived(run.live.from);
  // A lesson that was made from live play does not grow.
  const room = $derived(liveFrom === null || !run.isOwn ? run.frames : roomFor(known));
  const isWholeCluster = $derived(whole.underReplicated !== undefined);
  const brokers = $derived(isWholeCluster ? [] : whole.brokers);
  const names = $derived(brokers.map((broker) => t().brokerRow(broker)));
  const layout = $derived(
    layoutOf({
      width,
      names: isWholeCluster ? underReplicatedName() : names,
      detailed,
      touch,
      isWholeCluster,
    }),
  );
  const heldSpanMs = $derived(faultBars?.heldSpanMs() ?? null);
  const hasBars = $derived(hasFaults || heldSpanMs !== null);
  const byTime = $derived.by(() => {
    if (run.faults === null || !showsTime(run, hasBars)) return null;
    const { times } = run.faults;
    const spanMs = heldSpanMs ?? spanOf(run, timeAt(times, known - 1));
    return timeScale({ left: layout.left, width: layout.width, frames: known, times, spanMs });
  });
  const scale = $derived(
    byTime ?? frameScale({ left: layout.left, width: layout.width, frames: room }),
  );
  const bands = $derived(brokers.map((broker) => bandOf(overview, broker, scale, until)));
  const idle = $derived(
    byTime === null ? idleMarks(notableGaps(overview.gaps, liveFrom), scale) : [],
  );
  const violations = $derived(
    violationMarks(
      detail.level === 'internals' ? run.invariants : [],
      scale,
      until,
      session.partition,
    ),
  );
  const isUserLesson = $derived(isUserLessonId(run.scenarioId ?? ''));
  const markers = $derived(markersOf({ ...run, isUserLesson }, overview, scale, until));

  const { index } = $derived(session);
  const frameMs = $derived(session.moment?.frame.view.nowMs ?? whole.startMs);
  const valueText = $derived.by(() => {
    const time = clockText(frameMs - whole.startMs, true);
    const frame = t().position(index, run.frames - 1, time);
    // The overview of a long run has only samples, so the count comes from the frame.
    const count = session.moment?.frame.cluster?.partitions.filter(
      (each) => each.isUnderReplicated,
    ).length;
    const position = count === undefined ? frame : t().positionUnderReplicated(frame, count);
    const step = run.beats[reachedStep(run.beats, index) ?? -1];
    if (step === undefined) return position;
    return (step.frame < index ? t().positionAfterStep : t().positionAtStep)(position, step.name);
  });
</script>

<Tracks
  drawn={{ overview, layout, scale, until, bands, idle, markers }}
  coloursEpochs={detail.coloursEpochs}
  hasLabels={!hasBars}
  {names}
  {width}
  frames={run.frames}
  {known}
  hiddenFrom={hiddenFrom < known ? until : scale.frames}
  position={session.position}
  {index}
  {valueText}
  onseek={player.seek}
  ondrag={player.drag}
>
  {#snippet details()}
    {#if isWholeCluster}
      <UnderReplicated {overview} {layout} {scale} {until} />
    {:else if layout.details !== null}
      <Details {overview} rows={layout.details} {scale} {until} />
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
    onseek={player.seek}
  />
  {#if run.family.length > 1}
    <Branches {run} {scale} {until} {stacked} />
  {/if}
</Tracks>
{#if faults !== null && byTime !== null && FaultBars !== undefined}
  <FaultBars bind:this={faultBars} {faults} scale={byTime} {until} {layout} {isEditable} />
{/if}

<style>
  .shown {
    position: absolute;
    height: 6px;
    border: 2px solid var(--accent);
    border-top: 0;
  }
</style>
