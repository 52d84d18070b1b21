import { isTalkId } from '#content/talks/ids';
import { writeLesson } from '#documents/files/lesson-format';
import { readAs } from '#documents/files/read-file';
import type { ExportSubject } from '#documents/files/single-file';
import type { Playlist } from '#documents/lessons/playlist';
import { isUserLessonId } from '#documents/lessons/user-lesson';
import { playlistFileOf } from '#app/show/present/playlists/carried-lessons';
import type { RunInfo } from '#worker/protocol/index';
import { isOwn } from '#worker/protocol/run-kind';
import { lessonWithPublicLinks, withPublicLinks } from '#documents/files/slide-link';
import type { Session } from '../../run/session.svelte';
import t from '#texts/share';
import { RejectedRequest } from '../../run/simulator';
import { publicLink } from '../../ui/page-link';
import type { ContentRoute } from '../../ui/routes/content-route';
import { portableComparison } from '../share/portable-comparison';

/** The user's run, or else the lesson that the run plays. Rejects with RejectedRequest. */
export async function subjectOfRun(session: Session, run: RunInfo): Promise<ExportSubject> {
  const { title, modelId, scenarioId, runId } = run;
  if (isOwn(run) || scenarioId === null) {
    const { text } = await session.request({ type: 'exportRun', runId });
    const { id } = await session.request({ type: 'portableId', id: runId, frame: 0 });
    return { kind: 'run', title, modelId, text, shareCode: id ?? undefined };
  }
  if (isTalkId(scenarioId)) return { kind: 'ready-made-talk', title, id: scenarioId };
  if (!isUserLessonId(scenarioId)) return { kind: 'scenario', title, modelId, scenarioId };
  // The file drops the notes unless the user has asked for them.
  const { text } = await session.request({ type: 'outgoingFile', id: scenarioId, withNotes: true });
  const lesson = lessonWithPublicLinks(readAs('lesson', { text, name: null }), publicLink());
  return { kind: 'lesson', title, modelId, text: writeLesson(lesson) };
}

/** Rejects with RejectedRequest. */
export async function subjectOfComparison(
  session: Session,
  route: ContentRoute,
  title: string,
): Promise<ExportSubject> {
  const hash = await portableComparison(session, route);
  if (hash !== null) return { kind: 'comparison', title, hash };
  const reason = t().comparisonTooLarge;
  throw new RejectedRequest({ kind: 'input', field: null, reason, advice: '' });
}

/** `id` names the playlist in URLs, and so tells a ready-made talk from the user's. Rejects with RejectedRequest. */
export async function subjectOfPlaylist(
  session: Session,
  playlist: Playlist,
  id: string | null,
): Promise<ExportSubject> {
  const { title } = playlist;
  if (id !== null && isTalkId(id)) return { kind: 'ready-made-talk', title, id };
  const items = withPublicLinks(playlist.items, publicLink());
  return {
    kind: 'playlist',
    title,
    text: await playlistFileOf(session, { title, items }),
  };
}
