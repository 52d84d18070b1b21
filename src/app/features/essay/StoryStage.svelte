<script lang="ts">
  import type { Story } from '#worker/protocol/essay';
  import { Stage } from '../../drawing';
  import { cellBox, laneOf, type Scene } from '../../drawing/layout';
  import type { Moment } from '../../run/moment';
  import type { FigureForm } from '../article/figure-size';
  import { brokerNotes } from './broker-notes';
  import { shopCards } from './shop-cards';

  /** A story's stage. At the end, the leader's row shows the saved orders that it lacks. */
  const { story, moment, form }: { story: Story; moment: Moment; form: FigureForm } = $props();
  const wording = $derived({ card: shopCards(story.orderedAtMs), notes: brokerNotes(story) });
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
    {@const lane = laneOf(layout, leader?.brokerId)}
    {#if isOver && !story.isOverwritten && leader !== undefined && lane !== undefined}
      {#each story.lost as order, at (order)}
        {@const box = cellBox(columns, lane, leader.log.endOffset + at)}
        <g data-testid="lost-order" stroke="var(--bad)" stroke-width="2">
          <rect {...box} rx="6" fill="var(--bad-bg)" stroke-dasharray="5 3" />
          <text
            x={box.x + box.width / 2}
            y={box.y + box.height / 2 + 6}
            text-anchor="middle"
            font-size="16"
            font-weight="700"
            fill="var(--bad)"
            stroke="none"
          >
            ✗{order}
          </text>
        </g>
      {/each}
    {/if}
  {/snippet}
</Stage>
