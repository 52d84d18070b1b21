<script lang="ts">
  import { brokerOf } from '../../../core/view';
  import { motionOf, phaseOf, shownFrame } from '../../run/motion';
  import { shareUnchanged } from '../../ui/layout/structural-sharing';
  import { phase as eased } from '../../ui/layout/geometry';
  import PartitionBar from '../cluster/marks/PartitionBar.svelte';
  import Widening from '../cluster/marks/Widening.svelte';
  import { countdownMs, hasCountdown } from './layout/countdown';
  import { describeStage } from './layout/describe';
  import { emphasisOf } from './layout/emphasis';
  import { stageLayout } from './layout/layout';
  import { interrupted } from './layout/links';
  import { drawnFrame, withEnds } from './layout/passage';
  import {
    contentsOf,
    NO_TRAVEL,
    sceneOf,
    slides,
    slidingOf,
    sweptBy,
    travellingOf,
  } from './layout/scene';
  import { trafficOf } from './layout/traffic';
  import type { PartitionSwitch, StageProps } from './stage-props';
  import StageDrawing from './StageDrawing.svelte';

  /** One partition: the only one of its run, or the one that is open. */
  const {
    moment,
    width,
    height,
    scale,
    keepsScale,
    phone = false,
    internals = [],
    selection = { kind: 'frame' },
    onselect,
    onwindow,
    isStepping = false,
    isOverview = false,
    marks,
    onswitch,
    focused,
    opened,
  }: StageProps & PartitionSwitch = $props();

  /** What has not changed stays the same object, so its nodes are not touched. */
  const keep = shareUnchanged();

  const frame = $derived(moment.frame);
  const before = $derived(moment.before);
  const contents = $derived(keep('contents', contentsOf(frame, internals)));
  const layout = $derived(stageLayout({ width, height, scale, keepsScale, phone, ...contents }));
  // Only what moves reads `motion`, which changes with every paint. The rest follows the phase.
  const motion = $derived(motionOf(moment));
  const phase = $derived(phaseOf(moment));
  const isAtRest = $derived(phase === frame.transition.phases.length);
  const legs = $derived((frame.transition.phases[phase] ?? frame.transition).flights);
  const shown = $derived(shownFrame(moment));
  const isCounting = $derived(shown !== frame && hasCountdown(shown, frame));
  const nowMs = $derived(isCounting ? countdownMs(shown, frame, motion.nowMs) : null);
  const selected = $derived(selection.kind === 'message' ? selection.message : null);
  const emphasis = $derived(
    keep(
      'emphasis',
      withEnds(
        emphasisOf({ frame, shown, internals, isAtRest, isStepping, isOverview, selected }),
        frame,
        layout,
      ),
    ),
  );
  const { isPassing, coloursEpochs } = $derived(emphasis);
  const drawn = $derived(drawnFrame({ frame, shown, nowMs, isPassing }));
  const scene = $derived(keep('scene', sceneOf(drawn, layout, emphasis)));
  const { still, columns, ground, lines } = $derived(scene);
  const previous = $derived(shown === frame && !isAtRest ? before : null);
  const change = $derived(previous === null ? 1 : eased(motion.change, { from: 0, to: 1 }));
  const stateChange = $derived({ shown, previous, layout, columns, emphasis });
  const isSliding = $derived(slides(stateChange));
  const sliding = $derived(keep('sliding', slidingOf(stateChange, isSliding ? change : 1)));
  const swept = $derived(isSliding ? sweptBy(stateChange) : []);
  const traffic = $derived(
    trafficOf({ frame, shown: drawn, flights: legs, emphasis, ground, lines, swept }),
  );
  const travelling = $derived(
    traffic.ways.length === 0
      ? NO_TRAVEL
      : keep('travelling', travellingOf(traffic, { before, frame, phase, coloursEpochs })),
  );

  /** Records turn solid as the sliding watermark passes them. */
  function solidBelow(brokerId: number): number {
    if (emphasis.withheld.includes('uncommitted')) return Infinity;
    const own = sliding.watermarks.find((each) => each.brokerId === brokerId);
    return Math.round(own?.offset ?? brokerOf(shown.view, brokerId)?.highWatermark ?? 0);
  }
</script>

<StageDrawing
  {layout}
  {still}
  links={interrupted(still.links, traffic.ways)}
  {sliding}
  obstacles={ground.solids}
  {change}
  {travelling}
  share={motion.share}
  description={describeStage(frame, still.cards)}
  {width}
  {height}
  {phone}
  {solidBelow}
  {selection}
  {onselect}
  {onwindow}
>
  {#if scene.bar !== null}
    <PartitionBar
      bar={scene.bar}
      takesFocus={focused === frame.partition}
      onback={onswitch &&
        ((by) => {
          onswitch(null, by);
        })}
    />
  {/if}
  {#if opened !== null && opened.name === frame.partition}
    <Widening from={opened} to={layout.cluster} />
  {/if}
  {@render marks?.(scene)}
</StageDrawing>
