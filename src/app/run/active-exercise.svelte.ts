import { SvelteMap } from 'svelte/reactivity';
import { readSaved, writeSaved } from '../ui/local-storage';
import { readWorkText, writeWorkText } from '../ui/saved-work.svelte';

const KEY = 'isrscope.exercise';
const HOMEWORK_KEY = 'isrscope.exercise-homework';

/** The exercise that the user is working on, or the lesson whose challenge is open. It survives a reload. */
export class ActiveExercise {
  /** Empty or null when there is none. */
  id = $state(readSaved(KEY));

  /** Called whenever a hint or a solution is shown. */
  onhint: (() => void) | null = null;

  /** The newest code for each lesson, which also makes reads of the storage reactive. */
  private readonly assigned = new SvelteMap<string, string>();

  /** The codes of all homework that a lesson's challenge counts for, however it is reached. The last opened comes first. */
  homeworkOf(lessonId: string): readonly string[] {
    const assigned = this.assigned.get(lessonId);
    return (readWorkText(`${HOMEWORK_KEY} ${lessonId}`) ?? assigned)?.split(' ') ?? [];
  }

  assign(lessonId: string, code: string): void {
    const others = this.homeworkOf(lessonId).filter((one) => one !== code);
    writeWorkText(`${HOMEWORK_KEY} ${lessonId}`, [code, ...others].join(' '));
    this.assigned.set(lessonId, code);
  }

  readonly start = (id: string): void => {
    this.id = id;
    writeSaved(KEY, id);
  };

  readonly stop = (): void => {
    this.start('');
  };
}
