<script lang="ts">
  import { untrack } from 'svelte';
  import { HOMEWORK_LIMITS } from '../../homework/homework-format';
  import { getRunContext } from '#app/run/context';
  import type { ActiveExercise } from '#app/run/active-exercise.svelte.ts';
  import { savedWork } from '#app/ui/saved-work/store.svelte.ts';
  import t from '#texts/homework';
  import { Student } from './student';

  /** Stands above a challenge that is homework, and saves each attempt for every homework that has it. */
  interface Props {
    readonly exercise: ActiveExercise;
    readonly id: string;
    /** The link leads back to the first. */
    readonly codes: readonly string[];
  }
  const { exercise, id, codes }: Props = $props();
  const { session } = getRunContext();
  const { run } = $derived(session);
  const students = $derived(codes.map((code) => new Student(code)));
  const isDone = $derived(students.every((student) => student.hasSolved(id)));
  let isTooLong = $state(false);
  const status = $derived(
    isDone ? 'challengeSolved' : isTooLong ? 'tooManyMoves' : 'challengeCounts',
  );

  function countHints(): () => void {
    exercise.onhint = () => {
      for (const student of students)
        student.updateChallenge(id, ({ hints }) => ({ hints: hints + 1 }));
    };
    return () => (exercise.onhint = null);
  }

  function saveAttempt(): void {
    const [lessonId, all] = [id, students];
    isTooLong = false;
    if (run?.isOwn !== true || run.conclusion === null) return;
    const { runId, conclusion } = run;
    const isSolved = conclusion.solvedAt !== null;
    void untrack(async () => {
      const solutions = Number(isSolved && !isDone);
      exercise.unstoredSolutions += solutions;
      await session.attempt(async () => {
        const { moves } = await session.request({ type: 'challengeMoves' });
        if (moves.length === 0) return;
        // Back, or another tab, may have left another challenge active.
        if (session.run?.runId === runId) exercise.start(lessonId);
        isTooLong = moves.length >= HOMEWORK_LIMITS.moves;
        for (const student of isTooLong ? [] : all)
          student.updateChallenge(lessonId, (last) => {
            const attempts = last.attempts + Number(last.runId !== runId);
            return { moves: [...moves], attempts, runId, isSolved };
          });
      });
      await savedWork.settled();
      exercise.unstoredSolutions -= solutions;
    });
  }
</script>

<p data-testid="homework-banner" {@attach countHints} {@attach saveAttempt}>
  <span role="status">{t()[status]}</span>
  <a href="#/homework/{codes[0]}">{t().back}</a>
</p>

<style>
  p {
    padding: var(--space-1) var(--space-4);
    border-bottom: 1px solid var(--line);
    background: var(--isr);
  }
</style>
