<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Overview, RunInfo } from '../../worker/protocol';
  import RunTimeline from '../features/timeline/RunTimeline.svelte';
  import ViewSwitch from './ViewSwitch.svelte';
  import { getRunContext } from '../run/context';

  interface Props {
    readonly run: RunInfo;
    readonly overview: Overview;
    readonly width: number;
    readonly phone: boolean;
    /** The playhead's position as text. */
    readonly label: string;
    /** The frames that the space-time view shows. */
    readonly shown: { readonly from: number; readonly to: number } | null;
    /** What comes next, beside the clock. */
    readonly ahead?: Snippet | undefined;
  }
  const { run, overview, width, phone, label, shown, ahead }: Props = $props();
  const { view } = getRunContext();
</script>

<div class="views"><ViewSwitch /></div>
<RunTimeline
  {run}
  {overview}
  {width}
  {phone}
  {label}
  shown={view.current === 'space-time' ? shown : null}
  {ahead}
/>

<style>
  .views {
    padding: 4px 12px 0;
  }
</style>
