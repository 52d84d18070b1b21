<script lang="ts" module>
  import { Chunk } from '#app/ui/chunk.svelte.ts';

  const homeworkBanner = new Chunk(() => import('./HomeworkBanner.svelte'));
</script>

<script lang="ts">
  import { onDestroy } from 'svelte';
  import type { ActiveExercise } from '#app/run/active-exercise.svelte.ts';
  import { getRunContext } from '#app/run/context';
  import ChunkOutlet from '#app/ui/ChunkOutlet.svelte';
  import { homeworkOf } from './assignments';
  import { isOwn } from '#worker/protocol/run-kind';

  /** Loads the banner if the open challenge counts for some homework. */
  const { exercise }: { exercise: ActiveExercise } = $props();
  const { session } = getRunContext();
  // On another page, the student can change their name or take on homework.
  onDestroy(() => (exercise.newAttemptId = null));
  const homework = $derived.by(() => {
    const id = session.run?.scenarioId ?? null;
    const codes = id !== null && (isOwn(session.run) || id === exercise.id) ? homeworkOf(id) : [];
    return id === null || codes.length === 0 ? null : { id, codes };
  });
</script>

{#if homework !== null}
  <ChunkOutlet chunk={homeworkBanner}>
    {#snippet children({ default: Banner })}<Banner {exercise} {...homework} />{/snippet}
  </ChunkOutlet>
{/if}
