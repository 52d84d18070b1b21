<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Overview, RunInfo } from '../../../worker/protocol';
  import { getRunContext } from '../../run/context';
  import { observeSize } from '../../ui/observe-size';
  import Tracks from './Tracks.svelte';
  import Transport from './Transport.svelte';

  /** The playback controls and the tracks of the run in context. It sets its own height. */
  interface Props {
    /** Adds the log end offset and high watermark lines, a glyph for each event, and single-frame buttons. */
    readonly detailed?: boolean;
    /** Makes the targets large enough for a finger. */
    readonly phone?: boolean;
    /** The frames that the space-time view shows; `to` is exclusive. */
    readonly shown?: { readonly from: number; readonly to: number } | null;
    /** A row about what happens next, shown under a detailed timeline. */
    readonly ahead?: Snippet | undefined;
    /** By default the timeline fills the width of its parent. */
    readonly width?: number;
    /** These default to the run in context. */
    readonly run?: RunInfo;
    readonly overview?: Overview;
  }
  const { detailed = false, phone = false, shown = null, ahead, ...given }: Props = $props();
  const { session } = getRunContext();

  /** In a timeline narrower than this, the controls are above the tracks instead of beside them. */
  const STACK_BELOW = 640;
  const CONTROLS_WIDTH = 190;

  let measuredWidth = $state(0);
  const width = $derived(given.width ?? measuredWidth);
  const run = $derived(given.run ?? session.run);
  const overview = $derived(given.overview ?? session.overview);
  const stacked = $derived(width < STACK_BELOW);
</script>

<div
  class="timeline"
  data-timeline
  style:grid-template-columns={stacked ? '100%' : `${CONTROLS_WIDTH}px minmax(0, 1fr)`}
  {@attach observeSize((size) => {
    measuredWidth = size.width;
  })}
>
  {#if run !== null && overview !== null && width > 0}
    <Transport startMs={overview.startMs} {stacked} {detailed} />
    <Tracks
      {run}
      {overview}
      width={stacked ? width : width - CONTROLS_WIDTH}
      {detailed}
      {stacked}
      touch={phone}
      {shown}
    />
    {#if detailed && ahead !== undefined}<div class="ahead">{@render ahead()}</div>{/if}
  {/if}
</div>

<style>
  .timeline {
    display: grid;
    min-height: 104px;
    background: var(--surface);
    color: var(--ink2);
    font-size: 13px;
    user-select: none;
    -webkit-user-select: none;
  }
  .ahead {
    grid-column: 1 / -1;
    min-height: 32px;
    padding: 0 24px 4px;
  }
</style>
