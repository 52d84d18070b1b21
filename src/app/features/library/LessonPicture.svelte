<script lang="ts">
  import { PlainStage, Stage } from '../../drawing';
  import { getRunContext } from '../../run/context';
  import { requestLocalized } from './entries.svelte';

  /** A lesson's symptom. The lesson is replayed only once its picture scrolls into view. */
  const { scenarioId }: { scenarioId: string } = $props();
  const { session } = getRunContext();

  /** The sizes to lay out for, before the picture is scaled to its card. */
  const PARTITION_SIZE = { width: 400, height: 240 };
  const CLUSTER_SIZE = { width: 700, height: 420 };

  const picture = requestLocalized(
    session,
    async () => (await session.request({ type: 'lessonPicture', scenarioId })).frame,
  );
  let wasSeen = $state(false);

  function watch(element: Element): () => void {
    const observer = new IntersectionObserver((entries) => {
      wasSeen ||= entries.some(({ isIntersecting }) => isIntersecting);
    });
    observer.observe(element);
    return () => {
      observer.disconnect();
    };
  }
</script>

<div inert aria-hidden="true" data-testid="lesson-picture" {@attach wasSeen ? picture.load : watch}>
  {#if picture.value?.cluster !== undefined}
    <Stage
      moment={{ before: null, frame: picture.value, progress: 1 }}
      {...CLUSTER_SIZE}
      isOverview
    />
  {:else if picture.value !== null}
    <PlainStage frame={picture.value} {...PARTITION_SIZE} />
  {/if}
</div>

<style>
  div {
    grid-column: 1 / -1;
    width: 100%;
    aspect-ratio: 5 / 3;
    contain: strict;
  }
  div :global(svg.stage) {
    width: 100%;
    height: 100%;
  }
</style>
