import type { Playlist, PlaylistItem, PlaylistSlide } from '#lessons/playlist';
import {
  PLAYLIST_BYTES_MAX,
  PLAYLIST_ITEMS_MAX,
  PLAYLIST_NOTE_MAX,
  SLIDE_HEADING_MAX,
  TITLE_LENGTH_MAX,
} from '#core/limits';
import { writePlaylist } from '#files/write-playlist';

/** Changes of a playlist; each answers a new one. `at` counts items from 0. */

/** With another title; one that is empty changes nothing, one that is too long is cut. */
export function titled(playlist: Playlist, title: string): Playlist {
  const cut = title.trim().slice(0, TITLE_LENGTH_MAX);
  return cut === '' ? playlist : { ...playlist, title: cut };
}

/** With more items at its end, as many as fit. */
export function withItems(playlist: Playlist, items: readonly PlaylistItem[]): Playlist {
  return { ...playlist, items: [...playlist.items, ...items].slice(0, PLAYLIST_ITEMS_MAX) };
}

/** Without an item. */
export function without(playlist: Playlist, at: number): Playlist {
  return { ...playlist, items: playlist.items.toSpliced(at, 1) };
}

/** With an item put back at a position, or at the end if the playlist has become shorter. A full one does not change. */
export function inserted(playlist: Playlist, at: number, item: PlaylistItem): Playlist {
  const { items } = playlist;
  if (items.length >= PLAYLIST_ITEMS_MAX) return playlist;
  return { ...playlist, items: items.toSpliced(at, 0, item) };
}

/** With an item one place earlier (-1) or later (1); at the ends nothing changes. */
export function moved(playlist: Playlist, at: number, by: -1 | 1): Playlist {
  const { items } = playlist;
  const item = items[at];
  if (item === undefined || items[at + by] === undefined) return playlist;
  return { ...playlist, items: items.toSpliced(at, 1).toSpliced(at + by, 0, item) };
}

/** With another note at an item. */
export function noted(playlist: Playlist, at: number, note: string): Playlist {
  const cut = note.slice(0, PLAYLIST_NOTE_MAX);
  return {
    ...playlist,
    items: playlist.items.map((item, place) => (place === at ? { ...item, note: cut } : item)),
  };
}

/** With a slide in place of the item at a position. */
export function withSlide(playlist: Playlist, at: number, slide: PlaylistSlide): Playlist {
  return { ...playlist, items: playlist.items.with(at, slide) };
}

/** With a new slide. A title slide goes first and is headed by the playlist's title; any other goes last. */
export function withNewSlide(
  playlist: Playlist,
  slide: PlaylistSlide['slide'],
  heading: string,
): Playlist {
  const item = { slide, heading, text: '', note: '' };
  if (slide !== 'title') return withItems(playlist, [item]);
  return inserted(playlist, 0, { ...item, heading: playlist.title.slice(0, SLIDE_HEADING_MAX) });
}

/** Whether a playlist can be saved as a file and opened again. */
export function fitsFile(playlist: Playlist): boolean {
  return writePlaylist(playlist).length <= PLAYLIST_BYTES_MAX;
}
