import { readSaved, writeSaved } from '../ui/local-storage';

const KEY = 'isrscope.exercise';

/** The exercise that the user is working on, or the lesson whose challenge is open. It survives a reload. */
export class ActiveExercise {
  /** Empty or null when there is none. */
  id = $state(readSaved(KEY));

  /** How many solutions a tool is still storing. The caption waits for them before it says “Solved”. */
  unstoredSolutions = $state(0);

  /** Called whenever a hint or a solution is shown. */
  onhint: (() => void) | null = null;

  readonly start = (id: string): void => {
    this.id = id;
    writeSaved(KEY, id);
  };

  readonly stop = (): void => {
    this.start('');
  };
}
