import type { Playlist } from '../../../lessons/playlist';
import { readPlaylist } from './playlist-file';
import { writePlaylist } from '../../../files/write-playlist';
import { InputError } from '../../../core/model';
import { removeSaved, writeSaved, readSaved, savedNames } from '../../ui/local-storage';
import { requestPersistentStorage } from '../../ui/persistent-storage';
import { randomId } from '../../ui/random-id';

const START = 'isrscope.playlist/1/';

/** A playlist that this browser keeps. One that cannot be read stays as it is, and says why. */
export interface SavedPlaylist {
  readonly id: string;
  readonly playlist: Playlist | null;
  readonly problem: { readonly field: string; readonly reason: string } | null;
  /** The text as it is kept. */
  readonly text: string;
}

/** The playlists of this browser. Each is kept by itself, so that a damaged one costs no other. */
class Shelf {
  /** By title. */
  kept = $state.raw<readonly SavedPlaylist[]>([]);
  /** Whether the browser refused to keep the newest change; it lasts as long as this page then. */
  refused = $state(false);

  constructor() {
    this.read();
  }

  /** Reads again what is kept: another tab may have changed it. */
  readonly read = (): void => {
    this.kept = savedNames(START)
      .map((name) => savedPlaylist(name.slice(START.length), readSaved(name) ?? ''))
      .sort(byTitle);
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
    this.refused = !writeSaved(START + id, text);
    const others = this.kept.filter((one) => one.id !== id);
    this.kept = [...others, { id, playlist, problem: null, text }].sort(byTitle);
  }

  remove(id: string): void {
    removeSaved(START + id);
    this.kept = this.kept.filter((one) => one.id !== id);
  }
}

/** The one shelf of this page: what a browser refuses to keep lasts as long as the page. */
export const playlistStore = new Shelf();

/** Reads a playlist's text; what is wrong comes as field and reason. */
export function savedPlaylist(id: string, text: string): SavedPlaylist {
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
