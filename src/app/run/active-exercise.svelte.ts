import type { ExerciseSummary } from '#worker/protocol/index';
import { readSaved, writeSaved } from '../ui/local-storage';
import type { Session } from './session.svelte';

const KEY = 'isrscope.exercise';

/** The exercise that the user is working on, or the lesson whose challenge is open. It survives a reload. */
export class ActiveExercise {
  /** The id of the exercise or lesson; empty or null when there is none. */
  id = $state(readSaved(KEY));

  /** How many solutions a tool is still storing. The caption waits for them before it says “Solved”. */
  unstoredSolutions = $state(0);

  /** Called whenever a hint or a solution is shown. */
  onhint: (() => void) | null = null;

  /** The active exercise, if the session shows its scenario, a branch of that scenario, or a run of its model that started empty. */
  taskIn({ catalogue, run }: Session): ExerciseSummary | null {
    const isHere = ({ id, modelId, scenarioId }: ExerciseSummary): boolean =>
      id === this.id && run?.modelId === modelId && [scenarioId, null].includes(run.scenarioId);
    return catalogue?.exercises.find(isHere) ?? null;
  }

  readonly start = (id: string): void => {
    this.id = id;
    writeSaved(KEY, id);
  };

  readonly stop = (): void => {
    this.start('');
  };
}
