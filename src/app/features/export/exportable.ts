import { isTalkId } from '#content/talks/ids';
import { isDrillLink } from '#content/talks/loaders';
import { stemOf } from '#i18n/file-name';
import type { ComparisonInfo, ComparisonSource, RunInfo, StepInfo } from '#worker/protocol/index';
import { isOwn } from '#worker/protocol/run-kind';
import { playlistToShow } from '#present/playlists/find-playlist';
import type { DeckSubject } from '#video/slides/deck';
import { comparisonSubject, runSubject, type VideoSubject } from '#video/subject';
import type { ExportSubject } from '#files/single-file';
import { slidesLosingLinks } from '#files/slide-link';
import { series } from '#i18n/words';
import { hasNotes, isSlide, type PlaylistSlide } from '#lessons/playlist';
import t from '#texts/slides';
import { fileStemOf } from '../../run/file-stem';
import type { Session } from '../../run/session.svelte';
import type { ExportFormat } from '../../ui/dialogs.svelte';
import { publicLink } from '../../ui/page-link';
import { subjectOfPlaylist, subjectOfRun } from '../single-file/subjects';

/** A run, a talk or a comparison, as each format that suits it takes it. */
export interface Exportable {
  /** Without an extension. */
  readonly fileName: string;
  /** What the HTML file holds. Rejects with RejectedRequest. */
  readonly saved?: () => Promise<ExportSubject>;
  /** Whether it is a talk with notes of the user's. Those of a ready-made talk are a part of the application. */
  readonly hasOwnNotes?: boolean;
  readonly deck?: DeckSubject;
  readonly video?: VideoSubject;
  /** The slides that side tools add to a ready-made talk. */
  readonly toolSlides?: readonly PlaylistSlide[];
  /** The route of its handout. */
  readonly handout?: string | undefined;
}

export function formatsOf({ saved, deck, video, handout }: Exportable): readonly ExportFormat[] {
  return [
    ...(saved ? (['html'] as const) : []),
    ...(deck ? (['pptx', 'pdf'] as const) : []),
    ...(video ? (['video'] as const) : []),
    ...(deck && 'run' in deck ? (['picture'] as const) : []),
    ...(handout === undefined ? [] : (['handout'] as const)),
  ];
}

/** What a talk loses in this format. */
export function warningsOf({ deck, toolSlides = [] }: Exportable, format: ExportFormat): string[] {
  const items = deck !== undefined && 'playlist' in deck ? deck.playlist.items : [];
  const leftOut = format === 'html' ? toolSlides.map(({ heading }) => heading) : [];
  const unlinked = slidesLosingLinks(items, publicLink()).filter((each) => !leftOut.includes(each));
  const named = (headings: string[]) => series(headings.map(t().quoted));
  return [
    ...(leftOut.length > 0 ? [t().toolSlidesLeftOut(named(leftOut))] : []),
    ...(unlinked.length > 0 ? [t().linksLeftOut(named(unlinked))] : []),
  ];
}

/** `step` is the one at the playhead. */
export function runToExport(session: Session, run: RunInfo, step: StepInfo | null): Exportable {
  return {
    fileName: isOwn(run) ? stemOf(run.title, 'run') : fileStemOf(run),
    saved: () => subjectOfRun(session, run),
    deck: { run },
    video: runSubject(session, run, step),
    handout: run.steps.length > 0 ? '#/handout' : undefined,
  };
}

/** The talk that a URL names by `id`, or a sentence on why it cannot be shown. */
export async function talkToExport(session: Session, id: string): Promise<Exportable | string> {
  const playlist = await playlistToShow(session, id);
  if (typeof playlist === 'string') return playlist;
  return {
    fileName: stemOf(playlist.title, 'talk'),
    saved: () => subjectOfPlaylist(session, playlist, id),
    hasOwnNotes: !isTalkId(id) && hasNotes(playlist),
    deck: { playlist },
    toolSlides: playlist.items
      .filter(isSlide)
      .filter(({ link }) => isTalkId(id) && isDrillLink(link)),
    handout: `#/handout/${id}`,
  };
}

export function comparisonToExport(
  session: Session,
  source: ComparisonSource,
  info: ComparisonInfo,
): Exportable {
  const video = comparisonSubject(session, source, info);
  return { fileName: video.fileName, video };
}
