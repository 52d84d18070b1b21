import { TALK_IDS } from '#content/talks/ids';
import { talkLoaders } from '#content/talks/loaders';
import { writeLesson } from '#files/lesson-format';
import { linkRouteOf } from '#files/link-route';
import { readAs } from '#files/read-file';
import type { ExportSubject } from '#files/single-file';
import { writePlaylist } from '#files/write-playlist';
import { lessonIn } from '#worker/lessons/file-problems';
import { shareCodeOf } from '#worker/links/write-link';
import { writeRunFile, unstoredRun } from '#worker/runs/run-file';
import { lessonWithPublicLinks, slidesLosingLinks, withPublicLinks } from '#files/slide-link';
import { series } from '#i18n/words';
import { siteUrlOf } from '#site/document';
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
import { CliError, type Context } from './subcommand';

/** The ids of the ready-made talks, as a list in a sentence. */
export function talkIds(): string {
  return TALK_IDS.join(', ');
}

/** What an argument of `isrscope export` stands for. A user's lessons and runs are replayed, so that they are known to open. Throws CliError. */
export async function exportSubjectOf(arg: string, context: Context): Promise<ExportSubject> {
  const route = linkRouteOf(arg);
  const talk = existsSync(arg)
    ? undefined
    : await talkLoaders.get(route?.page === 'playlists' ? route.id : arg)?.();
  if (talk !== undefined) return { kind: 'ready-made-talk', title: talk.title, id: talk.id };
  if (/^talk[\w-]*$/.test(arg) && !existsSync(arg))
    throw new CliError(
      `There is no file and no talk “${arg}”. The ready-made talks are ${talkIds()}.`,
    );
  const input = await inputOf(arg, context);
  const subjects: ExportSubject[] = [];
  for (const playable of await playablesIn(input, context))
    subjects.push(await subjectOf(playable, context));
  if ('source' in input && input.source.kind === 'playlist') {
    const { title, items, lessons } = readAs('playlist', input.source);
    const siteUrl = siteUrlOf(process.env['SITE_URL']);
    const unlinked = slidesLosingLinks(items, siteUrl).map(t().quoted);
    if (unlinked.length > 0) context.warn(`isrscope: ${t().linksNeedSiteUrl(series(unlinked))}`);
    const playlist = { title, items: withPublicLinks(items, siteUrl) };
    return { kind: 'playlist', title, text: writePlaylist(playlist, lessons.map(writeLesson)) };
  }
  const [subject] = subjects;
  if (subject === undefined) throw new Error(`“${arg}” has nothing to play.`);
  return subject;
}

async function subjectOf(playable: Playable, context: Context): Promise<ExportSubject> {
  if ('scenario' in playable) {
    const { title, modelId, id } = playable.scenario;
    return { kind: 'scenario', title, modelId, scenarioId: id };
  }
  const track = await replay(playable, context);
  checkProblems(playable, track);
  if ('run' in playable) {
    const { title, modelId } = playable.run;
    const text = writeRunFile(unstoredRun(playable.run));
    const frame = Math.min(playable.link?.frame ?? 0, track.frameCount - 1);
    const code = playable.link && (await shareCodeOf(linkContentOf(playable, track), track, frame));
    return { kind: 'run', title, modelId, text, shareCode: code ?? undefined };
  }
  const lesson = lessonWithPublicLinks(
    lessonIn(playable, track),
    siteUrlOf(process.env['SITE_URL']),
  );
  return {
    kind: 'lesson',
    title: lesson.title,
    modelId: lesson.modelId,
    text: writeLesson(lesson),
  };
}
