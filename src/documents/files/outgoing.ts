/** What a link or an HTML file carries of a talk or a lesson: only what it shows. A saved file has everything instead. */
import { uniqBy } from 'es-toolkit';
import type { CommandNumber } from '#base/ids';
import { lessonStepsOf } from '#documents/lessons/check';
import { withEachStep, withNumberedPictures, withUsedPictures } from '#documents/lessons/document';
import { without } from '#documents/lessons/edit';
import { isStep, type PlaylistItem } from '#documents/lessons/playlist';
import type { Scenario } from '#documents/lessons/scenario';
import { documentOfPlaylist } from '#documents/migrations/talk-document';
import { writeLesson } from './lesson-format';
import { firstCommandsOf, includedPartOf, titleShownIn } from './lesson-part';
import { readAs, type Source } from './read-file';
import { writePlaylist } from './write-playlist';

/** What the sender has asked to send along. */
export interface Sending {
  readonly withNotes: boolean;
}

export const WITHOUT_NOTES: Sending = { withNotes: false };

/** A lesson without what only its editor shows, and with only the pictures and the parts of other lessons that its steps use. */
export function outgoingLesson(lesson: Scenario, { withNotes } = WITHOUT_NOTES): Scenario {
  const played = without(without(without(lesson, 'unplaced'), 'afterEnd'), 'lessons');
  const included = lessonStepsOf(lesson).map(({ step }) => step.include?.scenario);
  const lessons = uniqBy(lesson.lessons ?? [], ({ id }) => id)
    .filter(({ id }) => included.includes(id))
    .map((carried) => withNumberedPictures(includedPartOf(carried, lesson)))
    .map((part) => ({ ...part, title: titleShownIn(part, lesson) }));
  return {
    ...withNumberedPictures(
      withUsedPictures(withNotes ? played : withEachStep(played, (step) => without(step, 'notes'))),
    ),
    ...(lessons.length > 0 && { lessons }),
  };
}

/** What a branch shows of its lesson, with which it shares `shared` commands. That is null if their configurations differ. */
export function lessonOfBranch(
  lesson: Scenario,
  { shared, showsConclusion }: { shared: CommandNumber | null; showsConclusion: boolean },
): Scenario {
  const { conclusion } = lesson;
  const part = firstCommandsOf(lesson, shared ?? 0);
  return outgoingLesson(
    shared === null
      ? { ...part, start: { label: 'start', text: '' }, opensAt: 'start', breaks: [] }
      : { ...part, ...(showsConclusion && conclusion && { conclusion }) },
  );
}

/** The text that a link or an HTML file carries of a talk's file. Throws FileError. */
export function outgoingTalk(source: Source, { withNotes }: Sending): string {
  const { title, items, lessons } = readAs('playlist', source);
  const used = lessons.filter(({ id }) => items.filter(isStep).some((of) => of.scenarioId === id));
  return writePlaylist(
    { title, items: withNotes ? items : items.map((item) => ({ ...item, note: '' })) },
    used.map((lesson) => writeLesson(lessonOfTalk(lesson, items))),
  );
}

/** What a talk shows of a lesson. */
export function lessonOfTalk(lesson: Scenario, items: readonly PlaylistItem[]): Scenario {
  return withNumberedPictures(includedPartOf(lesson, documentOfPlaylist({ title: '', items })));
}
