<script lang="ts">
  import type { StagePlaces } from '../drawing/layout';
  import StageGuess from '../features/lesson/StageGuess.svelte';
  import type { Moment } from '../run/moment';
  import { Stage } from '../drawing';
  import type { RunInfo } from '#worker/protocol/index';
  import { getRunContext } from '../run/context';
  import ChunkOutlet from '../ui/ChunkOutlet.svelte';
  import { spaceTimeView } from './chunks';

  interface Props {
    readonly run: RunInfo;
    readonly moment: Moment;
    readonly width: number;
    readonly height: number;
    readonly phone: boolean;
    readonly scale?: number | undefined;
    readonly isOverview?: boolean;
    readonly onshown: (shown: { readonly from: number; readonly to: number } | null) => void;
  }
  const { run, moment, width, height, phone, scale, isOverview = false, onshown }: Props = $props();
  const { session, selector, view, detail, player, opening, predictions, prompts } =
    getRunContext();
  const guess = $derived(
    prompts.current === 'question' && predictions.question !== null
      ? { question: predictions.question, answer: null }
      : predictions.played,
  );

  /** Menus and explanations are about the frame at the playhead. */
  const activate: typeof selector.activate = (...selected) => {
    opening.end();
    selector.activate(...selected);
  };
</script>

{#if view.current === 'space-time'}
  <ChunkOutlet chunk={spaceTimeView}>
    {#snippet children({ default: SpaceTimeView })}
      <SpaceTimeView {run} {width} {height} {phone} {onshown} />
    {/snippet}
  </ChunkOutlet>
{:else}
  <Stage
    moment={opening.picture.moment ?? moment}
    {width}
    {height}
    {phone}
    {scale}
    {isOverview}
    internals={detail.internals}
    isStepping={!player.playing && !player.isPaused && !opening.isRewinding}
    selection={selector.highlighted}
    onselect={activate}
    onwindow={session.holdWindow}
    onpartition={(name: string | null) => void session.openPartition(name)}
  >
    {#snippet overlay(places: StagePlaces)}
      {#if guess !== null && !isOverview}<StageGuess {places} {...guess} />{/if}
    {/snippet}
  </Stage>
{/if}
