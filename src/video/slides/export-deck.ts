/** The page's side of `isrscope export` for PowerPoint and PDF. */
import type { ExportSubject } from '#files/single-file';
import { series } from '#i18n/words';
import type { RunContext } from '#app/run/context';
import { saveFile } from '#app/run/run-files';
import { addSubject } from '#app/features/single-file/open-subject';
import { parseRoute } from '#app/ui/routes/route';
import { playlistToShow } from '#present/playlists/find-playlist';
import t from '#texts/slides';
import { slidesLosingLinks } from '#files/slide-link';
import { supportOf } from '../export/support';
import type { Watch } from '../export/video-files';
import { Deck, type DeckSubject } from './deck';
import { powerPointFileOf } from './powerpoint-file';
import { showForPrinting } from './printed-pages';

export interface DeckTask {
  readonly subject: ExportSubject;
  readonly format: 'pptx' | 'pdf';
  readonly theme: 'light' | 'dark';
  readonly hasClips: boolean;
  readonly siteUrl: string | null;
}

export async function exportDeck(
  context: RunContext,
  task: DeckTask,
  onprogress: Watch['onprogress'],
): Promise<readonly string[]> {
  const subject = await open(context, task.subject);
  const lacksEncoder = task.format === 'pptx' && task.hasClips && (await supportOf()).mp4 !== null;
  const hasClips = task.hasClips && !lacksEncoder;
  // The browser ends with the export.
  const options = { ...task, hasClips, onprogress, signal: new AbortController().signal };
  await Deck.use(context.simulator, subject, options, async (deck) => {
    if (task.format === 'pdf') await showForPrinting(deck, options);
    else saveFile('deck.pptx', await powerPointFileOf(deck, options));
  });
  const items = 'playlist' in subject ? subject.playlist.items : [];
  const unlinked = slidesLosingLinks(items, task.siteUrl).map(t().quoted);
  return [
    ...(lacksEncoder ? [t().clipsLeftOut] : []),
    ...(unlinked.length > 0 ? [t().linksNeedSiteUrl(series(unlinked))] : []),
  ];
}

async function open(
  { session, simulator }: RunContext,
  subject: ExportSubject,
): Promise<DeckSubject> {
  const { hash, talkId } = await addSubject(simulator, subject);
  await session.refreshCatalogue();
  if (talkId !== undefined && subject.kind !== 'lesson') {
    const playlist = await playlistToShow(session, talkId);
    if (typeof playlist === 'string') throw new Error(playlist);
    return { playlist };
  }
  const route = parseRoute(hash);
  const scenarioId = route.kind === 'scenario' ? route.scenarioId : '';
  const isOpen = await session.open({ type: 'openScenario', scenarioId, at: 0 });
  if (!isOpen || session.run === null) throw new Error(session.failure?.reason);
  return { run: session.run };
}
