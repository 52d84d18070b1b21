<script lang="ts">
  import { list as t } from './messages/list';
  import type { Catalogue } from '../../../worker/protocol';
  import ListSection from '../../ui/ListSection.svelte';
  import ListRow from '../../ui/ListRow.svelte';

  const {
    exercises,
    onexercise,
  }: {
    exercises: Catalogue['exercises'];
    onexercise: (exerciseId: string) => void;
  } = $props();

  const solved = $derived(exercises.filter((exercise) => exercise.solvedBy !== null).length);
</script>

<ListSection title={t().exercises} count={t().of(solved, exercises.length)} open>
  <ol>
    {#each exercises as exercise (exercise.id)}
      <li>
        <ListRow
          title={exercise.task}
          onclick={() => {
            onexercise(exercise.id);
          }}
        >
          <span class="tick" aria-hidden="true">{exercise.solvedBy === null ? '○' : '✓'}</span>
          <span class="number">{exercise.number}</span>
          <span>
            {exercise.title}<span class="visually-hidden"
              >, {exercise.solvedBy === null ? t().notSolvedYet : t().solved}</span
            >
          </span>
        </ListRow>
      </li>
    {/each}
  </ol>
</ListSection>

<style>
  ol {
    list-style: none;
    margin: 0;
    padding: 0 0 6px;
  }
  .number {
    font: 13px var(--mono);
  }
</style>
