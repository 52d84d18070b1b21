<script lang="ts">
  import type { Internal } from '#core/internals';
  import type { Difference } from '#engine/comparison/difference';
  import type { Moment } from '../../run/moment';
  import { Stage } from '../../drawing';
  import type { Box } from '../../ui/layout/geometry';
  import { differenceBoxes, differenceCards } from './layout/marks';

  /** The stage of one of two runs, with a ring around what differs. Nothing on it can be selected. */
  interface Props {
    readonly moment: Moment;
    readonly width: number;
    readonly height: number;
    readonly scale: number;
    readonly internals: readonly Internal[];
    readonly difference: Difference | null;
  }
  const { moment, width, height, scale, internals, difference }: Props = $props();
  const NOTHING = { kind: 'frame' } as const;

  // A run that is partway to its next frame still shows the state before it.
  const { partition } = $derived(
    (moment.progress < 1 ? (moment.before ?? moment.frame) : moment.frame).view,
  );
</script>

{#snippet rings(boxes: readonly Box[], badgeInset: number)}
  {#each boxes as box, index (index)}
    <g data-testid="difference-mark">
      <rect {...box} rx="10" />
      <g transform="translate({box.x + box.width - badgeInset} {box.y + box.height})">
        <circle r="8" />
        <path d="M-4 -1.8h8M-4 1.8h8M2 -5l-4 10" />
      </g>
    </g>
  {/each}
{/snippet}

<div inert>
  <Stage
    {moment}
    {width}
    {height}
    {scale}
    {internals}
    selection={NOTHING}
    onselect={() => undefined}
  >
    {#snippet marks(scene)}
      {@render rings(difference === null ? [] : differenceBoxes(difference, partition, scene), 0)}
    {/snippet}
    {#snippet clusterMarks(cards)}
      {@render rings(difference === null ? [] : differenceCards(difference, cards), 16)}
    {/snippet}
  </Stage>
</div>

<style>
  rect {
    fill: none;
    stroke: var(--ink);
    stroke-width: 3.5;
  }
  circle {
    fill: var(--ink);
  }
  path {
    stroke: var(--card);
    stroke-width: 1.8;
    stroke-linecap: round;
  }
</style>
