/** What a window needs to resume its presentation after a reload. Each window has its own, in sessionStorage. */
import { ownName } from '#input/this-file';
import { isSlide, type PlaylistPosition } from '#lessons/playlist';
import { upgradePresentationField } from '#migrations/saved-work';
import { newId } from './presentation-id';
import { readPictures, savePictures } from '#app/ui/presented-pictures';
import { isRevision, type Revision } from './window-messages';

const KEY = ownName('isrscope.presentation/1');

/** One press of Present, and how far it has come. */
export interface SavedPresentation {
  /** It begins with the time, so ids sort by age. */
  readonly id: string;
  /** Null until the first run is on screen. */
  readonly latest: Revision | null;
  /** The item of a talk that the speaker has asked for, while its run is still being opened. */
  readonly opening: PlaylistPosition | null;
}

/** A presentation of a talk, or else of the open run. */
export function newPresentation(opening: PlaylistPosition | null = null): SavedPresentation {
  return { id: `${Date.now()}-${newId()}`, latest: null, opening };
}

/** Saves a new presentation. A talk's pictures do not change, so only this call stores them. */
export function saveWithPictures(saved: SavedPresentation): void {
  savePresentation(saved);
  const pictures = (saved.opening?.playlist.items ?? []).map((item) =>
    isSlide(item) ? item.picture : undefined,
  );
  if (pictures.some(Boolean)) void savePictures(saved.id, pictures);
}

export function savePresentation(saved: SavedPresentation): void {
  // `true` notes that a slide has a picture.
  const text = JSON.stringify(saved, (key, value: unknown) =>
    key === 'picture' ? Boolean(value) || undefined : value,
  );
  try {
    sessionStorage.setItem(KEY, text);
  } catch {
    // If the browser blocks storage, a reload shows the run that the URL names.
  }
}

/** This window's last presentation; null if there is none, or it cannot be read. */
export async function readPresentation(): Promise<SavedPresentation | null> {
  try {
    const { id, latest, opening } = JSON.parse(
      sessionStorage.getItem(KEY) ?? '',
      upgradePresentationField,
    ) as SavedPresentation;
    if (latest !== null && !isRevision(latest)) return null;
    const following = await withPictures(id, latest?.state.following ?? null);
    return {
      id,
      latest: latest && { ...latest, state: { ...latest.state, following } },
      opening: await withPictures(id, opening),
    };
  } catch {
    return null;
  }
}

async function withPictures(
  id: string,
  position: PlaylistPosition | null,
): Promise<PlaylistPosition | null> {
  if (!position?.playlist.items.some((item) => 'picture' in item)) return position;
  const pictures = await readPictures(id);
  const items = position.playlist.items.map((item, at) => {
    if (!isSlide(item)) return item;
    const { picture: isNoted, ...slide } = item;
    const picture = isNoted && pictures[at];
    return picture ? { ...slide, picture } : slide;
  });
  return { ...position, playlist: { ...position.playlist, items } };
}
