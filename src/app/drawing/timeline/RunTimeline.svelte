<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Overview, RunInfo } from '#worker/protocol/index';
  import { getRunContext } from '../../run/context';
  import { preloadRuns } from '../../run/preloading.svelte';
  import RunTracks from './RunTracks.svelte';
  import RunTransport from './RunTransport.svelte';
  import Timeline from './Timeline.svelte';

  /** The playback controls and the tracks of the run in context. It sets its own height. */
  interface Props {
    /** Adds the log end offset and high watermark lines, a glyph for each event, and single-frame buttons. */
    readonly detailed?: boolean;
    /** Lets the user drag the faults of their own runs. */
    readonly editsFaults?: boolean;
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
  const {
    detailed = false,
    editsFaults = false,
    phone = false,
    shown = null,
    ahead,
    ...given
  }: Props = $props();
  const { session } = getRunContext();
  preloadRuns(session);

  const run = $derived(given.run ?? session.run);
  const overview = $derived(given.overview ?? session.overview);
</script>

<Timeline width={given.width}>
  {#snippet children(width, stacked)}
    {#if run !== null && overview !== null}
      {const isCompact = $derived(stacked && overview.underReplicated === undefined)}
      <RunTransport {stacked} {isCompact} {detailed} />
      <RunTracks
        {run}
        {overview}
        {width}
        {detailed}
        {editsFaults}
        {stacked}
        {isCompact}
        touch={phone}
        {shown}
      />
      {#if detailed && ahead !== undefined}<div class="ahead">{@render ahead()}</div>{/if}
    {/if}
  {/snippet}
</Timeline>

<style>
  .ahead {
    grid-column: 1 / -1;
    order: 2;
    min-height: 32px;
    padding: 0 var(--space-5) var(--space-1);
  }
</style>
