<script lang="ts">
  import type { LibraryEntry } from '../../../worker/protocol/library';
  import { startHash } from '../library/entries.svelte';
  import type { LessonProgress } from '../library/progress.svelte';
  import { recap as t } from './messages/recap';

  const { lessons, progress }: { lessons: readonly LibraryEntry[]; progress: LessonProgress } =
    $props();
</script>

<ol data-testid="recap-lessons">
  {#each lessons as lesson (lesson.id)}
    {@const reached = progress.progressOf(lesson.id)}
    {@const isSolved = progress.hasSolvedChallenge(lesson.id)}
    <li>
      <div>
        <a href={startHash(lesson)}>{t().lessonTitle(lesson.number, lesson.title)}</a>
        <span class="status">
          <span class:done={reached === 'finished'}>{t()[reached]}</span> ·
          <span class:done={isSolved}>
            {isSolved ? t().challengeSolved : t().challengeNotSolved}
          </span>
        </span>
      </div>
      <p>{lesson.recap?.takeaway}</p>
    </li>
  {/each}
</ol>

<style>
  ol {
    margin: 0;
    padding: 0;
    list-style: none;
    border: 1px solid var(--line2);
    border-radius: var(--radius-l);
    background: var(--surface);
  }
  li {
    padding: 10px 14px;
  }
  li + li {
    border-top: 1px solid var(--line);
  }
  div {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    justify-content: space-between;
    gap: 0 var(--space-3);
  }
  a {
    padding-block: 2px;
    color: var(--accent);
    font-weight: 600;
  }
  .status {
    color: var(--ink2);
    font-size: var(--text-xs);
  }
  .done {
    color: var(--ok);
    font-weight: 600;
  }
  p {
    margin: 2px 0 0;
  }
</style>
