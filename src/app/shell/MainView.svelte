<script lang="ts">
  import { shell as t } from './messages/shell';
  import type { Moment } from '../run/moment';
  import { Stage } from '../drawing';
  import type { RunInfo } from '../../worker/protocol';
  import { getRunContext } from '../run/context';
  import ChunkOutlet from '../ui/ChunkOutlet.svelte';
  import { spaceTimeView } from './chunks';

  interface Props {
    readonly run: RunInfo;
    readonly moment: Moment;
    readonly width: number;
    readonly height: number;
    readonly phone: boolean;
    readonly isOverview?: boolean;
    readonly onshown: (shown: { readonly from: number; readonly to: number } | null) => void;
  }
  const { run, moment, width, height, phone, isOverview = false, onshown }: Props = $props();
  const { session, selector, view, detail, player } = getRunContext();
</script>

{#if view.current === 'space-time'}
  <ChunkOutlet chunk={spaceTimeView}>
    {#snippet children({ default: SpaceTimeView })}
      <SpaceTimeView {run} {width} {height} {phone} {onshown} />
    {/snippet}
    {#snippet failed()}
      <p role="alert">{t().spaceTimeCouldNot}</p>
    {/snippet}
  </ChunkOutlet>
{:else}
  <Stage
    {moment}
    {width}
    {height}
    {phone}
    {isOverview}
    internals={detail.internals}
    isStepping={!player.playing && !player.isPaused}
    selection={selector.highlighted}
    onselect={selector.activate}
    onwindow={session.holdWindow}
    onpartition={(name: string | null) => void session.openPartition(name)}
  />
{/if}
