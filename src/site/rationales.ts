import { byLesson } from '#content/course/by-lesson';
import type { Rationale } from '#content/course/rationale';
import { chosen, type Language } from '#i18n/messages';

const rationales = byLesson(
  import.meta.glob<Rationale>('../content/course/*/rationale.ts', {
    eager: true,
    import: 'rationale',
  }),
);

/** A lesson's rationale in the chosen language. A scenario outside the course has none. */
export function rationaleOf(scenarioId: string): Rationale[Language] | undefined {
  return rationales.get(scenarioId)?.[chosen().language];
}
