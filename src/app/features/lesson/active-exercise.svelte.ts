import { readSaved, writeSaved } from '../../ui/local-storage';

const KEY = 'isrscope.exercise';
const HOMEWORK_KEY = 'isrscope.exercise-homework';

/** The exercise that the user is working on, or the lesson whose challenge is open. It survives a reload. */
export class ActiveExercise {
  /** Empty or null when there is none. */
  id = $state(readSaved(KEY));

  /** The lesson whose challenge was last opened from a homework, and the code of that homework's link. */
  homework = $state.raw(readHomework());
  /** Called whenever a hint or a solution is shown. */
  onhint: (() => void) | null = null;

  startHomework(id: string, code: string): void {
    this.start(id);
    this.homework = { id, code };
    writeSaved(HOMEWORK_KEY, `${id} ${code}`);
  }

  readonly start = (id: string): void => {
    this.id = id;
    writeSaved(KEY, id);
  };

  readonly stop = (): void => {
    this.start('');
  };
}

function readHomework(): { readonly id: string; readonly code: string } | null {
  const [id, code] = readSaved(HOMEWORK_KEY)?.split(' ') ?? [];
  return id === undefined || code === undefined ? null : { id, code };
}
