/** Reads and replays the text in the editor, and says what each line shows and what is wrong with it. */
import { sortBy } from 'es-toolkit';
import { InputError } from '#base/input/input-error';
import type { TrackHandle } from '#sim/engine/track-handle';
import { FileError } from '#documents/files/file-error';
import { markdownFile, readLessonFile, type LessonFile } from '#documents/files/lesson-file';
import { writeLesson } from '#documents/files/lesson-format';
import { readAs } from '#documents/files/read-file';
import { isMarkdown } from '#documents/files/markdown/is-markdown';
import { readMarkdown, type Document } from '#documents/files/markdown/read';
import { capitalized, ended } from '#base/i18n/words';
import { lessonStepsOf } from '#documents/lessons/check';
import type { Scenario } from '#documents/lessons/scenario';
import { asUserLesson } from '#documents/lessons/user-lesson';
import rejections from '#texts/rejections';
import { lessonIn, placedProblems } from '../lessons/file-problems';
import { replayLesson } from '../lessons/replay-lesson';
import { find } from '../lessons/stored';
import type { Mistake, Place } from '../protocol/lessons';
import type { RunContext } from '../runs/run-context';
import { scenarioRunId } from '../storage/run';
import { checkVariations } from '../try-it/requests';
import { Rejection } from '#analysis/validation/rejection';

export interface Playable {
  readonly lesson: Scenario;
  readonly track: TrackHandle;
  readonly places: readonly Place[];
}

export type Review = { readonly mistakes: readonly Mistake[] } & (
  | Playable
  | { readonly lesson: null; readonly places: null }
);

/** A text without a file's name is Markdown. */
export interface Typed {
  readonly text: string;
  readonly name?: string;
}

export function isJsonFile({ text, name }: Typed): boolean {
  return name !== undefined && text.trim() !== '' && !isMarkdown(text, name);
}

export async function trackOf({ runs }: RunContext, lesson: Scenario): Promise<TrackHandle> {
  return runs.find(scenarioRunId(lesson))?.open.track ?? (await replayLesson(lesson));
}

/** A text without a title keeps that of the lesson `id`. */
export async function reviewIn(context: RunContext, id: string, typed: Typed): Promise<Review> {
  const { scenarios } = context;
  const source = { name: `${(await find(context, id)).title}.md`, ...typed };
  let file: LessonFile | undefined;
  try {
    const document = isJsonFile(typed)
      ? null
      : readMarkdown(source, (await scenarios.lessonStore.read(id))?.base);
    file = document === null ? await readLessonFile(source) : markdownFile(document);
    const track = await trackOf(context, asUserLesson(file.lesson, id));
    const lesson = asUserLesson(lessonIn(file, track), id);
    await checkVariations(lesson);
    // Only a lesson that can be read back may take the place of the last one.
    readAs('lesson', { text: writeLesson(lesson), name: null });
    const problems = await placedProblems(file, track, scenarios);
    const mistakes = [
      // A step whose command was removed is neither played nor sent.
      ...problems.map(({ line, sentence, field }) => ({
        line: line ?? 1,
        sentence,
        isError: !field.startsWith('unplaced'),
      })),
      ...(file.notice ? [{ line: 1, sentence: file.notice, isError: false }] : []),
    ];
    return { lesson, track, places: document === null ? [] : placesOf(document, track), mistakes };
  } catch (error) {
    // The user can cancel a long replay, after which the text is stored all the same.
    if (error instanceof Rejection) {
      const sentence = ended(capitalized(error.describe(rejections()).reason));
      return { lesson: null, places: null, mistakes: [{ line: 1, sentence, isError: true }] };
    }
    if (!(error instanceof InputError)) throw error;
    const first =
      file?.locate(error) ??
      (error instanceof FileError ? error : new FileError(error.field, error.reason));
    const mistakes = [first, ...first.others].map((each) => ({
      line: each.position?.line ?? 1,
      sentence: ended(capitalized(each.describeCause())),
      isError: true,
    }));
    return { lesson: null, places: null, mistakes };
  }
}

/** A heading shows the end of its step, and a command its own end. */
function placesOf({ lesson, lines, outline }: Document, track: TrackHandle): readonly Place[] {
  const headings = lessonStepsOf(lesson).map(({ commandNumber: number }) => ({
    line: number === 0 ? 1 : lines.lineOf(`steps[${number - 1}].beat`),
    at: track.lastFrameOf(number),
  }));
  const commands = lesson.steps.map((_, index) => ({
    line: lines.lineOf(`steps[${index}]`),
    at: track.lastFrameOf(index + 1),
    isCommand: true as const,
  }));
  const tryIt = outline.fences.get('try');
  const ofTryIt: readonly Place[] =
    tryIt === undefined
      ? []
      : [
          { line: tryIt.line, at: 'try' },
          { line: tryIt.line + tryIt.lines.length + 2, at: track.frameCount - 1 },
        ];
  return sortBy<Place>([...ofTryIt, ...headings, ...commands], ['line']);
}
