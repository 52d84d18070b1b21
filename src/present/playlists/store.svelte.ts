import type { Playlist } from '../../lessons/playlist';
import { readPlaylist } from './playlist-file';
import { writePlaylist } from '../../files/write-playlist';
import { PLAYLIST_BYTES_MAX } from '../../core/limits';
import { InputError } from '../../core/model';
import { removeSaved, writeSaved, readSaved, savedNames } from '../../app/ui/local-storage';
import { requestPersistentStorage } from '../../app/ui/persistent-storage';
import { randomId } from '../../app/ui/random-id';

const START = 'isrscope.playlist/1/';

/** A playlist that this browser keeps. One that cannot be read stays as it is, and says why. */
export interface SavedPlaylist {
  readonly id: string;
  readonly playlist: Playlist | null;
  readonly problem: { readonly field: string; readonly reason: string } | null;
  /** The text as it is kept. */
  readonly text: string;
  /** The browser did not store the newest change, which then lasts only as long as this page. */
  readonly isUnsaved?: boolean;
}

/** The playlists of this browser. Each is kept by itself, so that a damaged one costs no other. */
class Shelf {
  /** By title. */
  kept = $state.raw<readonly SavedPlaylist[]>([]);
  /** The ids of playlists whose newest change is neither stored nor in a file. */
  private atRisk: readonly string[] = [];

  constructor() {
    this.read();
  }

  /** Reads what is stored. The playlists in `unsaved` take the place of their stored versions. */
  read(unsaved: readonly SavedPlaylist[] = []): void {
    const stored = savedNames(START)
      .map((name) => name.slice(START.length))
      .filter((id) => !unsaved.some((one) => one.id === id))
      .map((id) => savedPlaylist(id, readSaved(START + id) ?? ''));
    this.kept = [...stored, ...unsaved].sort(byTitle);
  }

  /** Follows a change in another tab, without losing what only this page has. */
  readonly onStorage = ({ key }: StorageEvent): void => {
    if (key?.startsWith(START) ?? true) this.read(this.kept.filter(({ isUnsaved }) => isUnsaved));
  };

  find(id: string): SavedPlaylist | null {
    return this.kept.find((one) => one.id === id) ?? null;
  }

  /** Keeps a playlist under a new id and answers it. */
  add(playlist: Playlist): string {
    const id = `p-${randomId()}`;
    this.put(id, playlist);
    requestPersistentStorage();
    return id;
  }

  put(id: string, playlist: Playlist): void {
    const text = writePlaylist(playlist);
    // A text past the limit could not be read again.
    const isUnsaved = text.length > PLAYLIST_BYTES_MAX || !writeSaved(START + id, text);
    this.setAtRisk(id, isUnsaved);
    const others = this.kept.filter((one) => one.id !== id);
    this.kept = [...others, { id, playlist, problem: null, text, isUnsaved }].sort(byTitle);
  }

  remove(id: string): void {
    removeSaved(START + id);
    this.kept = this.kept.filter((one) => one.id !== id);
    this.setAtRisk(id, false);
  }

  markDownloaded(id: string): void {
    this.setAtRisk(id, false);
  }

  /** The listener exists only while it is needed, because it can keep a page out of the back/forward cache. */
  private setAtRisk(id: string, isAtRisk: boolean): void {
    if (isAtRisk === this.atRisk.includes(id)) return;
    this.atRisk = isAtRisk ? [...this.atRisk, id] : this.atRisk.filter((other) => other !== id);
    if (this.atRisk.length > 0) addEventListener('beforeunload', askBeforeLeaving);
    else removeEventListener('beforeunload', askBeforeLeaving);
  }
}

function askBeforeLeaving(event: Event): void {
  event.preventDefault();
}

/** The one shelf of this page: what a browser refuses to keep lasts as long as the page. */
export const playlistStore = new Shelf();

/** Reads a playlist's text; what is wrong comes as field and reason. */
function savedPlaylist(id: string, text: string): SavedPlaylist {
  try {
    return { id, text, playlist: readPlaylist(text), problem: null };
  } catch (error) {
    return { id, text, playlist: null, problem: problemIn(error) };
  }
}

/** What is wrong with an input; throws what is a bug of ours. */
function problemIn(error: unknown): NonNullable<SavedPlaylist['problem']> {
  if (!(error instanceof InputError)) throw error;
  const { field, reason } = error;
  return { field, reason };
}

function byTitle(one: SavedPlaylist, other: SavedPlaylist): number {
  return (one.playlist?.title ?? '').localeCompare(other.playlist?.title ?? '');
}
