<script lang="ts">
  import { untrack } from 'svelte';
  import { HOMEWORK_LIMITS } from '../../homework/homework-format';
  import { getRunContext } from '../../../../app/run/context';
  import type { ActiveExercise } from '../../../../app/run/active-exercise.svelte';
  import { homework as t } from './messages/homework';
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
  let status = $state<'challengeCounts' | 'challengeSolved' | 'tooManyMoves'>('challengeCounts');

  const students = (): Student[] => codes.map((code) => new Student(code));
  const unsolved = (all: readonly Student[], lessonId: string): Student[] =>
    all.filter((student) => !student.challenge(lessonId).isSolved);

  function countHints(): () => void {
    exercise.onhint = () => {
      for (const student of unsolved(students(), id))
        student.updateChallenge(id, ({ hints }) => ({ hints: hints + 1 }));
    };
    return () => (exercise.onhint = null);
  }

  function saveAttempt(): void {
    const [lessonId, all] = [id, students()];
    status = unsolved(all, lessonId).length === 0 ? 'challengeSolved' : 'challengeCounts';
    if (run?.isOwn !== true || run.conclusion === null) return;
    const { runId, conclusion } = run;
    const isSolved = conclusion.solvedAt !== null;
    void untrack(() =>
      session.attempt(async () => {
        const { moves } = await session.request({ type: 'challengeMoves' });
        if (moves.length === 0) return;
        // Back, or another tab, may have left another challenge active.
        if (session.run?.runId === runId) exercise.start(lessonId);
        const isTooLong = moves.length >= HOMEWORK_LIMITS.moves;
        for (const student of isTooLong ? [] : unsolved(all, lessonId))
          student.updateChallenge(lessonId, (last) => {
            const attempts = last.attempts + Number(last.runId !== runId);
            return { moves: [...moves], attempts, runId, isSolved };
          });
        if (unsolved(all, lessonId).length === 0) status = 'challengeSolved';
        else if (isTooLong) status = 'tooManyMoves';
      }),
    );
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
