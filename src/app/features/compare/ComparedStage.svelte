<script lang="ts">
  import type { Internal } from '../../../core/internals';
  import { captionText } from '../caption/layout/caption-text';
  import type { ComparedFrame } from '../../../worker/protocol';
  import type { Moment } from '../../run/moment';
  import { stageColumns } from '../stage/layout/columns';
  import { phoneStageHeight } from '../stage/layout/layout';
  import Stage from '../stage/Stage.svelte';

  /** One of two runs: its stage, to look at only, and its sentence. */
  const {
    frames,
    title,
    internals,
    onfit,
  }: {
    frames: ComparedFrame;
    title: string;
    internals: readonly Internal[];
    onfit: (columns: number) => void;
  } = $props();
  const moment: Moment = $derived({ before: frames.previous, frame: frames.frame, progress: 1 });
  const brokers = $derived(frames.frame.view.brokers.map(({ brokerId }) => brokerId));
  const height = $derived(phoneStageHeight(brokers.length, internals));
  const { sentence } = $derived(frames.frame);
  const { headline } = $derived(captionText(sentence));
  let width = $state(0);

  function resized(next: number): void {
    width = next;
    onfit(stageColumns({ width, height, brokers, phone: true }));
  }
</script>

<figure data-testid="compared">
  <figcaption>
    <h2>{title}</h2>
    <p class="sentence" data-testid="sentence">
      <b>{headline}</b>{sentence.slice(headline.length)}
    </p>
  </figcaption>
  <!-- The table below says what the picture shows; nothing in it can be chosen. -->
  <div class="stage" inert style:height={`${height}px`} bind:clientWidth={null, resized}>
    {#if width > 0}
      <Stage
        {moment}
        {width}
        {height}
        phone
        {internals}
        selection={{ kind: 'frame' }}
        onselect={() => undefined}
      />
    {/if}
  </div>
</figure>

<style>
  figure {
    margin: 0;
    min-width: 0;
    display: flex;
    flex-direction: column;
    background: var(--bg);
    border: 1px solid var(--line2);
    border-radius: 10px;
    overflow: hidden;
  }
  figcaption {
    padding: 8px 14px;
    background: var(--surface);
    border-bottom: 1px solid var(--line);
    flex: 1;
  }
  h2 {
    margin: 0;
    font: 700 13px var(--mono);
    color: var(--ink2);
  }
  .sentence {
    margin: 2px 0 0;
    color: var(--ink2);
    font-size: 15px;
    line-height: 1.35;
    min-height: 2.7em;
  }
  b {
    color: var(--ink);
    font-weight: 600;
  }
</style>
