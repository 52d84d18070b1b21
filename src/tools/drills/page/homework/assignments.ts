import { readWorkText, writeWorkText } from '../saved-work.svelte';

const KEY = 'isrscope.exercise-homework';

/** The codes of all homework that a lesson's challenge counts for, however it is reached. The last opened comes first. */
export function homeworkOf(lessonId: string): readonly string[] {
  return readWorkText(`${KEY} ${lessonId}`)?.split(' ') ?? [];
}

export function assign(lessonId: string, code: string): void {
  const others = homeworkOf(lessonId).filter((one) => one !== code);
  writeWorkText(`${KEY} ${lessonId}`, [code, ...others].join(' '));
}
