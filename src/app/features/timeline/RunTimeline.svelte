<script lang="ts">
  import type { Snippet } from 'svelte';
  import Timeline from './Timeline.svelte';
  import type { Overview, RunInfo } from '../../../worker/protocol';
  import { getRunContext } from '../../run/context';

  /** The timeline, connected to the run in context. */
  interface Props {
    readonly run: RunInfo;
    readonly overview: Overview;
    readonly width: number;
    readonly phone: boolean;
    /** Where one is, in words. */
    readonly label: string;
    /** Frames that space-time shows. */
    readonly shown?: { readonly from: number; readonly to: number } | null;
    /** What comes next, beside the clock. */
    readonly ahead?: Snippet | undefined;
  }
  const { run, overview, width, phone, label, shown = null, ahead }: Props = $props();
  const { session, player, predictions, runs } = getRunContext();
</script>

<Timeline
  {overview}
  {run}
  position={session.position}
  view={session.moment?.frame.view ?? null}
  frames={run.frames}
  {width}
  playing={player.playing}
  speed={player.speed}
  {label}
  {phone}
  blankAfter={predictions.blankAfter === session.index ? session.index : null}
  {shown}
  onseek={player.seek}
  ondrag={player.drag}
  onplay={player.toggle}
  onspeed={player.setSpeed}
  onstep={player.step}
  onbeat={player.lessonStep}
  onend={player.end}
  onopenrun={runs.openRun}
  {ahead}
/>
