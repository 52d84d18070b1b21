import type { Selection } from '../../core/model';
import type { Player } from './player.svelte';
import type { Session } from './session.svelte';

/** Selects what the user clicks, and stops playback where the selection needs that. */
export class Selector {
  constructor(
    private readonly session: Session,
    private readonly player: Player,
    private readonly onselect?: () => void,
  ) {}

  /** Selects something in the current frame, or deselects it if it is already selected. */
  readonly select = (selection: Selection): void => {
    // A replay continues, so that a command from the selection's menu runs after it. A message would be gone by then.
    if (!this.player.replaying || selection.kind === 'message') this.player.stop();
    this.onselect?.();
    void this.session.select(selection);
  };

  /** Moves to a frame and selects something there. Null means the current frame. */
  readonly selectAt = (selection: Selection, frame: number | null): void => {
    if (frame === null || frame === this.session.index) {
      this.select(selection);
      return;
    }
    this.onselect?.();
    this.player.seek(frame);
    const isSelected = JSON.stringify(selection) === JSON.stringify(this.session.selection);
    if (!isSelected) void this.session.select(selection);
  };
}
