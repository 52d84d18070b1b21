<script lang="ts">
  import type { Brokers } from '../evidence';
  import type { ExplainedEvent } from '../explain/explanation';
  import { observeSize } from '#app/ui/observe-size';
  import { StageDrawing } from '#app/drawing/index';
  import { incidentLayout, leastStageHeight, movingScene, sceneOf } from './layout/scene';
  import OffsetBars from './OffsetBars.svelte';

  /** An event of a real partition on the stage. It fills its place in a grid. */
  interface Props {
    readonly event: ExplainedEvent;
    readonly before: ExplainedEvent;
    /** From 0 (`before`) to 1 (`event` at rest). */
    readonly progress: number;
    readonly brokers: Brokers;
    readonly phone: boolean;
  }
  const { event, before, progress, brokers, phone }: Props = $props();

  let size = $state.raw({ width: 0, height: 0 });
  const layout = $derived(incidentLayout({ ...size, brokers, phone }));
  const scene = $derived(sceneOf(event, layout));
  const moving = $derived(
    movingScene(scene, { from: before.situation, to: event.situation, progress, layout }),
  );
</script>

<div
  class="room"
  data-testid="stage"
  style:min-height="{leastStageHeight(brokers.length, phone)}px"
  {@attach observeSize((measured) => {
    size = measured;
  })}
>
  {#if size.width > 0}
    <div class="drawing">
      <StageDrawing {layout} picture={moving} description={scene.description} {...size} {phone}>
        <OffsetBars bars={scene.bars} />
      </StageDrawing>
    </div>
  {/if}
</div>

<style>
  .room {
    position: relative;
    flex: 1;
  }
  .drawing {
    position: absolute;
    inset: 0;
    overflow: hidden;
  }
</style>
