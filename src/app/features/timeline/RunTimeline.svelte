<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Page } from '../../shell/page.svelte';
  import Timeline from './Timeline.svelte';
  import type { Overview, RunInfo } from '../../../worker/protocol';

  /** The timeline of the page's run, joined to its player. */
  interface Props {
    readonly page: Page;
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
  const { page, run, overview, width, phone, label, shown = null, ahead }: Props = $props();
  const { session, player, blankAfter } = $derived(page);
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
  blankAfter={blankAfter !== null && blankAfter === session.index ? blankAfter : null}
  {shown}
  onseek={player.seek}
  ondrag={player.drag}
  onplay={player.toggle}
  onspeed={player.setSpeed}
  onstep={player.step}
  onbeat={player.beat}
  onend={player.end}
  onopenrun={page.openRun}
  {ahead}
/>
