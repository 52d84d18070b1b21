import { fileNameOf } from '#i18n/file-name';
import { isUserLessonId } from '#lessons/user-lesson';
import type { RunInfo } from '#worker/protocol/index';

/** The start of the name of a run's video or picture. The id of a user's lesson is random, so its title is used. */
export function fileStemOf({ scenarioId, title }: RunInfo): string {
  if (scenarioId === null) return 'isrscope';
  return isUserLessonId(scenarioId) ? fileNameOf(title, '').slice(0, -1) : scenarioId;
}
