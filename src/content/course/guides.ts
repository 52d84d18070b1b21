import { byLesson } from './by-lesson';
import type { LessonGuide } from './guide';

const guides = byLesson(
  import.meta.glob<() => LessonGuide>('./*/guide.ts', { eager: true, import: 'guide' }),
);

/** The guides to a lesson's goal, in its order and in the chosen language. None for a user's lesson. */
export function guidesOf(scenarioId: string): LessonGuide['challenge'] {
  return guides.get(scenarioId)?.().challenge ?? [];
}

export function transitionOf(scenarioId: string): string | undefined {
  return guides.get(scenarioId)?.().transition;
}
