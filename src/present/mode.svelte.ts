import type { PlaylistPosition } from '../lessons/playlist';

/** Whether the window is presenting, and the playlist that the next presentation starts with. */
export class PresentationMode {
  active = $state(false);
  private playlist: PlaylistPosition | null = null;

  /** Presents a playlist, or the open run if there is none. */
  start(playlist: PlaylistPosition | null = null): void {
    this.playlist = playlist;
    this.active = true;
  }

  readonly stop = (): void => {
    this.active = false;
  };

  /** Returns the playlist once. A later presentation starts with the open run. */
  takePlaylist(): PlaylistPosition | null {
    const { playlist } = this;
    this.playlist = null;
    return playlist;
  }
}
