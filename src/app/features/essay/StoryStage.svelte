<script lang="ts">
  import type { Story } from '#worker/protocol/essay';
  import { Stage } from '../../drawing';
  import { cellBox, laneOf, type Scene } from '../../drawing/layout';
  import type { Moment } from '../../run/moment';
  import type { FigureForm } from '../article/figure-size';
  import { brokerNotes } from './broker-notes';
  import LostOrder from './LostOrder.svelte';
  import { shopCards } from './shop-cards';

  /** A story's stage. At the end, the leader's row shows the saved orders that it lacks. */
  const { story, moment, form }: { story: Story; moment: Moment; form: FigureForm } = $props();
  const wording = $derived({ card: shopCards(story.frames), notes: brokerNotes(story) });
  const last = $derived(story.frames.at(-1));
  const hasController = $derived(last?.staging.unusedCards.includes('controller') === false);
  const size = $derived(
    form === 'wide'
      ? { width: 880, height: 350, scale: 1 }
      : { width: 378, height: hasController ? 480 : 390, phone: true },
  );
  const isOver = $derived(moment.frame === last && moment.progress === 1);
  const leader = $derived(
    last?.view.brokers.find(({ brokerId }) => brokerId === last.view.partition.leader),
  );
</script>

<Stage {moment} {...size} {wording} isOverview>
  {#snippet marks({ layout, columns }: Scene)}
    {const lane = $derived(laneOf(layout, leader?.brokerId))}
    {#if isOver && !story.isOverwritten && leader !== undefined && lane !== undefined}
      {#each story.lost as order, at (order)}
        <LostOrder {order} box={cellBox(columns, lane, leader.log.endOffset + at)} />
      {/each}
    {/if}
  {/snippet}
</Stage>
