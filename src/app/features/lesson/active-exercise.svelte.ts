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

  /** The codes of all homework that a lesson's challenge counts for, however it is reached. The last opened comes first. */
  homeworkOf(lessonId: string): readonly string[] {
    const codes = this.homework.get(lessonId) ?? readSaved(`${HOMEWORK_KEY} ${lessonId}`);
    return codes?.split(' ') ?? [];
  }

  assign(lessonId: string, code: string): void {
    const saved = readSaved(`${HOMEWORK_KEY} ${lessonId}`)?.split(' ') ?? [];
    const all = [code, ...saved, ...this.homeworkOf(lessonId)];
    const codes = all.filter((one, at) => all.indexOf(one) === at).join(' ');
    this.homework.set(lessonId, codes);
    writeSaved(`${HOMEWORK_KEY} ${lessonId}`, codes);
  }

  readonly start = (id: string): void => {
    this.id = id;
    writeSaved(KEY, id);
  };

  readonly stop = (): void => {
    this.start('');
  };
}
