import type { Page } from '../../shell/page.svelte';
import type { PlaylistPosition } from '../present/window-messages';

/** Shows a playlist to a room, from an item on. */
export function presentPlaylist(page: Page, playlist: PlaylistPosition): void {
  page.player.stop();
  page.playlist = playlist;
  // Back leads to the page on which it was begun.
  if (page.runHash !== null) history.pushState(null, '', page.runHash);
  page.place = null;
  page.controls.presenting = true;
}
