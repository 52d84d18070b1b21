/** In this browser, a document can name the user's other lessons by id. To leave it, the document has to carry them. */
import { lessonStepsOf } from '#documents/lessons/check';
import { without } from '#documents/lessons/edit';
import type { Scenario } from '#documents/lessons/scenario';
import { isUserLessonId } from '#documents/lessons/user-lesson';

/** The ids of the user's lessons that a document includes and does not carry. */
export function idsIncludedBy(document: Scenario): readonly string[] {
  const included = lessonStepsOf(document).flatMap(({ step }) => step.include?.scenario ?? []);
  const carried = new Set(document.lessons?.map(({ id }) => id));
  return [...new Set(included)].filter((id) => isUserLessonId(id) && !carried.has(id));
}

export function carrying(document: Scenario, others: readonly Scenario[]): Scenario {
  const lessons = [...(document.lessons ?? []), ...others.map((each) => without(each, 'lessons'))];
  return lessons.length === 0 ? document : { ...document, lessons };
}
