import type { ExerciseSummary } from '#worker/protocol/index';
import { isOwn } from '#worker/protocol/run-kind';
import { readSaved, writeSaved } from '../ui/local-storage';
import type { Session } from './session.svelte';

const KEY = 'isrscope.exercise';

/**
 * The exercise or the challenge that is open. It is kept here only until the learner's first command, which makes a run
 * that belongs to the task. Opening anything else leaves the task.
 */
export class ActiveExercise {
  /** The id of the exercise or lesson that waits for that command; empty or null when there is none. It survives a reload. */
  id = $state(readSaved(KEY));

  /** The attempt at a challenge that the learner has begun since a run was last opened. */
  newAttemptId = $state<string | null>(null);

  /** How many solutions a tool is still storing. The caption waits for them before it says “Solved”. */
  unstoredSolutions = $state(0);

  /** Called whenever a hint or a solution is shown. */
  onhint: (() => void) | null = null;

  constructor(private readonly session: Session) {
    session.onopened = () => {
      this.newAttemptId = null;
      this.stop();
    };
    session.onperformed = () => {
      const { run } = session;
      if (this.id) this.newAttemptId = run?.kind === 'attempt' ? run.attemptId : null;
      this.stop();
    };
  }

  /** The exercise that the run on screen was made for, or that waits on its scenario. */
  get task(): ExerciseSummary | null {
    const { catalogue, run } = this.session;
    const isHere = ({ id, scenarioId }: ExerciseSummary): boolean =>
      run?.kind === 'exercise'
        ? id === run.exerciseId
        : !isOwn(run) && id === this.id && scenarioId === run?.scenarioId;
    return catalogue?.exercises.find(isHere) ?? null;
  }

  /** Call this once the task's scenario is on screen. */
  readonly start = (id: string): void => {
    this.id = id;
    writeSaved(KEY, id);
  };

  readonly stop = (): void => {
    if (this.id) this.start('');
  };
}
