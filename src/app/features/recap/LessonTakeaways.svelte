<script lang="ts">
  import type { LearnEntry } from '#worker/protocol/learn';
  import { startHash } from '../learn/entries.svelte';
  import type { LessonProgress } from '../learn/progress.svelte';
  import t from '#texts/recap';

  const { lessons, progress }: { lessons: readonly LearnEntry[]; progress: LessonProgress } =
    $props();
</script>

<ol class="card flush divided" data-testid="recap-lessons">
  {#each lessons as lesson (lesson.id)}
    {const reached = $derived(progress.progressOf(lesson.id))}
    {const isSolved = $derived(progress.hasSolvedChallenge(lesson.id))}
    <li>
      <div class="inline spread">
        <a href={startHash(lesson)}>{t().lessonTitle(lesson.number, lesson.title)}</a>
        <span class="fine">
          <span class={{ done: reached === 'finished' }}>{t()[reached]}</span> ·
          <span class={{ done: isSolved }}>
            {isSolved ? t().challengeSolved : t().challengeNotSolved}
          </span>
        </span>
      </div>
      <p>{lesson.recap?.takeaway}</p>
    </li>
  {/each}
</ol>

<style>
  li {
    padding: var(--space-3) var(--space-4);
  }
  .done {
    color: var(--ok);
    font-weight: 600;
  }
</style>
