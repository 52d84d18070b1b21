import { comparisons } from '#content/comparisons/index';
import { differenceId } from '#content/comparisons/model-differences';
import { modelPairs } from '#content/comparisons/model-pairs';
import { isTalkId, TALK_IDS } from '#content/talks/ids';
import { talkLoaders } from '#content/talks/loaders';
import { stepsIn } from '#sim/engine/story/step';
import { writeLesson } from '#documents/files/lesson-format';
import { comparisonHashOf, linkRouteOf } from '#documents/files/link-route';
import { outgoingLesson } from '#documents/files/outgoing';
import { readAs } from '#documents/files/read-file';
import type { ExportSubject } from '#documents/files/single-file';
import { writePlaylist } from '#documents/files/write-playlist';
import { lessonIn } from '#worker/lessons/file-problems';
import { shareCodeOf } from '#worker/links/write-link';
import { writeRunFile, unstoredRun } from '#worker/runs/run-file';
import {
  lessonWithPublicLinks,
  slidesLosingLinks,
  withPublicLinks,
} from '#documents/files/slide-link';
import { lessonStepsOf } from '#documents/lessons/check';
import { series } from '#base/i18n/words';
import { siteUrlOf } from '#hosts/site/document';
import t from '#texts/slides';
import { existsSync } from 'node:fs';
import {
  checkProblems,
  inputOf,
  linkContentOf,
  playablesIn,
  replay,
  type Playable,
} from './sources';
import { CliError, EXIT, type Context } from './subcommand';

/** The ids of the ready-made talks, as a list in a sentence. */
export function talkIds(): string {
  return TALK_IDS.join(', ');
}

/** The ready-made talk that an id or a link names; null if it names none. Throws CliError for a misspelt id. */
export function talkIdOf(arg: string): string | null {
  if (existsSync(arg)) return null;
  const route = linkRouteOf(arg);
  const id = route?.page === 'playlists' || route?.kind === 'scenario' ? route.id : arg;
  if (isTalkId(id)) return id;
  if (!/^talk[\w-]*$/.test(arg)) return null;
  throw new CliError(
    `There is no file and no talk “${arg}”. The ready-made talks are ${talkIds()}.`,
  );
}

/**
 * What an argument of `isrscope export` stands for. A user's lessons and runs are replayed, so that they are known to open. Throws CliError,
 * also if one has more steps than `slidesMax`, since each step is at least one slide.
 */
export async function exportSubjectOf(
  arg: string,
  context: Context,
  slidesMax = Infinity,
): Promise<ExportSubject> {
  const talk = await talkLoaders.get(talkIdOf(arg) ?? '')?.();
  if (talk !== undefined) return { kind: 'ready-made-talk', title: talk.title, id: talk.id };
  const hash = comparisonHashOf(arg);
  if (hash !== null) return comparisonSubject(hash);
  const input = await inputOf(arg, context);
  const subjects: ExportSubject[] = [];
  const isPlaylist = 'source' in input && input.source.kind === 'playlist';
  // A playlist can show only a few steps of the lessons that it carries.
  for (const playable of await playablesIn(input, context))
    subjects.push(await subjectOf(playable, context, isPlaylist ? Infinity : slidesMax));
  if (isPlaylist) {
    const { title, items, lessons } = readAs('playlist', input.source);
    const siteUrl = siteUrlOf(process.env['SITE_URL']);
    warnOfLinks(slidesLosingLinks(items, siteUrl), context);
    const playlist = { title, items: withPublicLinks(items, siteUrl) };
    return { kind: 'playlist', title, text: writePlaylist(playlist, lessons.map(writeLesson)) };
  }
  const [subject] = subjects;
  if (subject === undefined) throw new Error(`“${arg}” has nothing to play.`);
  return subject;
}

/** Only the page can tell whether it can compare the runs that a `compare` route names. */
function comparisonSubject(hash: string): ExportSubject {
  const [, page, id = ''] = hash.split('/');
  const ids =
    page === 'kips'
      ? comparisons.map((each) => each.id)
      : modelPairs.map(({ difference }) => differenceId(difference));
  if (page !== 'compare' && !ids.includes(id))
    throw new CliError(`There is no comparison “${hash.slice(2)}”.`);
  return { kind: 'comparison', title: id, hash };
}

function warnOfLinks(headings: readonly string[], context: Context): void {
  if (headings.length > 0)
    context.warn(`isrscope: ${t().linksNeedSiteUrl(series(headings.map(t().quoted)))}`);
}

async function subjectOf(
  playable: Playable,
  context: Context,
  slidesMax: number,
): Promise<ExportSubject> {
  if ('scenario' in playable) {
    const { title, modelId, id } = playable.scenario;
    return { kind: 'scenario', title, modelId, scenarioId: id };
  }
  const track = await replay(playable, context);
  await checkProblems(playable, track);
  const steps = 'run' in playable ? stepsIn(track.story, 0) : lessonStepsOf(playable.lesson);
  if (steps.length > slidesMax) throw new CliError(t().tooManySlides(slidesMax), EXIT.failed);
  if ('run' in playable) {
    const { title, modelId } = playable.run;
    const text = writeRunFile(unstoredRun(playable.run));
    const frame = Math.min(playable.link?.frame ?? 0, track.frameCount - 1);
    const code = playable.link && (await shareCodeOf(linkContentOf(playable, track), track, frame));
    return { kind: 'run', title, modelId, text, shareCode: code ?? undefined };
  }
  // Each format drops the notes unless it is meant to have them.
  const given = outgoingLesson(lessonIn(playable, track), { withNotes: true });
  const lesson = lessonWithPublicLinks(given, siteUrlOf(process.env['SITE_URL']));
  const kept = lessonStepsOf(lesson);
  const unlinked = lessonStepsOf(given).filter(
    ({ step }, at) => step.blocks?.length !== kept[at]?.step.blocks?.length,
  );
  warnOfLinks(
    unlinked.map(({ step }) => step.name ?? step.label),
    context,
  );
  return {
    kind: 'lesson',
    title: lesson.title,
    modelId: lesson.modelId,
    text: writeLesson(lesson),
  };
}
