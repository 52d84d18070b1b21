import { SvelteMap } from 'svelte/reactivity';
import { readSaved, writeSaved } from '../../ui/local-storage';

const KEY = 'isrscope.exercise';
const HOMEWORK_KEY = 'isrscope.exercise-homework';

/** The exercise that the user is working on, or the lesson whose challenge is open. It survives a reload. */
export class ActiveExercise {
  /** Empty or null when there is none. */
  id = $state(readSaved(KEY));

  /** Called whenever a hint or a solution is shown. */
  onhint: (() => void) | null = null;

  private readonly homework = new SvelteMap<string, string>();

  /** The code of the homework that a lesson's challenge counts for, however that challenge is reached. */
  homeworkOf(lessonId: string): string | null {
    return this.homework.get(lessonId) ?? readSaved(`${HOMEWORK_KEY} ${lessonId}`);
  }

  assign(lessonId: string, code: string): void {
    this.homework.set(lessonId, code);
    writeSaved(`${HOMEWORK_KEY} ${lessonId}`, code);
  }

  readonly start = (id: string): void => {
    this.id = id;
    writeSaved(KEY, id);
  };

  readonly stop = (): void => {
    this.start('');
  };
}
