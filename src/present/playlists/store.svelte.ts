import { SvelteMap } from 'svelte/reactivity';
import type { Playlist } from '#lessons/playlist';
import { readPlaylist } from './playlist-file';
import { writePlaylist } from '#files/write-playlist';
import { PLAYLIST_BYTES_MAX } from '#core/limits';
import { InputError } from '#core/model';
import { PLAYLIST_START as START } from '#app/ui/saved-work/keys';
import { savedWork } from '#app/ui/saved-work/store.svelte.ts';
import { randomId } from '#app/ui/random-id';

/** A playlist that this browser keeps. One that cannot be read stays as it is, and says why. */
export interface SavedPlaylist {
  readonly id: string;
  readonly playlist: Playlist | null;
  readonly problem: { readonly field: string; readonly reason: string } | null;
  /** The text as it is kept. */
  readonly text: string;
}

/** The playlists of this browser. Each is kept by itself, so that a damaged one costs no other. */
class PlaylistStore {
  /** What was last put or parsed. A playlist stays the same object for as long as its text stays the same. */
  private readonly parsed: Record<string, SavedPlaylist | undefined> = {};
  /** A text past the limit could not be read again, so it stays in memory. */
  private readonly oversized = new SvelteMap<string, string>();
  /** The ids of changed playlists that have not been saved as a file since. */
  private changed: readonly string[] = [];

  /** By title. */
  get kept(): readonly SavedPlaylist[] {
    const stored = savedWork.settledKeys(START).map((key) => key.slice(START.length));
    return [...stored.filter((id) => !this.oversized.has(id)), ...this.oversized.keys()]
      .flatMap((id) => this.find(id) ?? [])
      .sort(byTitle);
  }

  find(id: string): SavedPlaylist | null {
    const key = START + id;
    // A deleted playlist is found until the deletion has been committed.
    const text = this.oversized.get(id) ?? savedWork.read(key) ?? savedWork.readSettled(key);
    if (text === null) return null;
    if (this.parsed[key]?.text !== text) this.parsed[key] = savedPlaylist(id, text);
    return this.parsed[key];
  }

  statusOf(id: string): 'saved' | 'saving' | 'unsaved' {
    return this.oversized.has(id) ? 'unsaved' : savedWork.statusOf(START + id);
  }

  /** Stores a playlist, and then resolves with its new id. */
  async add(playlist: Playlist): Promise<string> {
    const id = `p-${randomId()}`;
    this.put(id, playlist);
    await savedWork.settled();
    return id;
  }

  put(id: string, playlist: Playlist): void {
    const text = writePlaylist(playlist);
    this.parsed[START + id] = { id, playlist, problem: null, text };
    this.oversized.delete(id);
    if (text.length > PLAYLIST_BYTES_MAX) this.oversized.set(id, text);
    else savedWork.update(START + id, () => text);
    if (!this.changed.includes(id)) this.changed = [...this.changed, id];
    // The listener exists only while it is needed, because it can keep a page out of the back/forward cache.
    addEventListener('beforeunload', this.askBeforeLeaving);
    void savedWork.settled().then(() => {
      if (!this.isAtRisk) removeEventListener('beforeunload', this.askBeforeLeaving);
    });
  }

  remove(id: string): void {
    this.oversized.delete(id);
    savedWork.update(START + id, () => null);
    this.changed = this.changed.filter((other) => other !== id);
  }

  markDownloaded(id: string): void {
    this.changed = this.changed.filter((other) => other !== id);
  }

  private get isAtRisk(): boolean {
    return this.changed.some((id) => this.statusOf(id) !== 'saved');
  }

  private readonly askBeforeLeaving = (event: Event): void => {
    if (this.isAtRisk) event.preventDefault();
  };
}

export const playlistStore = new PlaylistStore();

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
