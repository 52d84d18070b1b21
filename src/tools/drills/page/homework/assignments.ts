import { joinWords } from '#app/ui/saved-work/parse';
import { savedWork } from '#app/ui/saved-work/store.svelte.ts';

export const ASSIGNMENT_KEY = 'isrscope.exercise-homework';

/** The codes of all homework that a lesson's challenge counts for, however it is reached. The last opened comes first. */
export function homeworkOf(lessonId: string): readonly string[] {
  return savedWork.read(`${ASSIGNMENT_KEY} ${lessonId}`)?.split(' ') ?? [];
}

export function assign(lessonId: string, code: string): void {
  savedWork.update(`${ASSIGNMENT_KEY} ${lessonId}`, (others) => joinWords(code, others));
}
