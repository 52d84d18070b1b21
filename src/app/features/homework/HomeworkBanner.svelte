<script lang="ts">
  import { untrack } from 'svelte';
  import { HOMEWORK_LIMITS } from '../../../files/homework-format';
  import { getRunContext } from '../../run/context';
  import type { ActiveExercise } from '../lesson/active-exercise.svelte';
  import { homework as t } from './messages/homework';
  import { Student } from './student';

  /** Stands above a challenge that is homework, and saves each attempt at it. */
  const { exercise, id, code }: { exercise: ActiveExercise; id: string; code: string } = $props();
  const { session } = getRunContext();
  const student = $derived(new Student(code));
  const { run } = $derived(session);
  let status = $state<'challengeCounts' | 'challengeSolved' | 'tooManyMoves'>('challengeCounts');

  function countHints(): () => void {
    exercise.onhint = () => {
      student.updateChallenge(id, ({ hints, isSolved }) => ({ hints: hints + Number(!isSolved) }));
    };
    return () => (exercise.onhint = null);
  }

  function saveAttempt(): void {
    status = untrack(() => student.challenge(id).isSolved) ? 'challengeSolved' : 'challengeCounts';
    if (run?.isOwn !== true || run.conclusion === null) return;
    const { runId, conclusion } = run;
    const isSolved = conclusion.solvedAt !== null;
    const lessonId = id;
    void untrack(() =>
      session.attempt(async () => {
        const { moves } = await session.request({ type: 'challengeMoves' });
        if (moves.length === 0) return;
        // Back, or another tab, may have left another challenge active.
        if (session.run?.runId === runId) exercise.start(lessonId);
        if (student.challenge(lessonId).isSolved) status = 'challengeSolved';
        else if (moves.length >= HOMEWORK_LIMITS.moves) status = 'tooManyMoves';
        else {
          student.updateChallenge(lessonId, (last) => {
            const attempts = last.attempts + Number(last.runId !== runId);
            return { moves: [...moves], attempts, runId, isSolved };
          });
          status = isSolved ? 'challengeSolved' : 'challengeCounts';
        }
      }),
    );
  }
</script>

<p data-testid="homework-banner" {@attach countHints} {@attach saveAttempt}>
  <span role="status">{t()[status]}</span>
  <a href="#/homework/{code}">{t().back}</a>
</p>

<style>
  p {
    margin: 0;
    padding: 5px 16px;
    border-bottom: 1px solid var(--line);
    background: var(--isr);
  }
  a {
    color: var(--accent);
  }
</style>
