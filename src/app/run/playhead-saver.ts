import type { FrameIndex } from '../../core/ids';
import type { RequestState } from './request-state.svelte';

/** How long the playhead must rest before it is saved, in ms. */
const DELAY_MS = 80;

/** Saves the playhead once it rests, so that dragging it does not write every frame to storage. */
export class PlayheadSaver {
  private unsaved: { readonly runId: string; readonly frame: FrameIndex } | null = null;
  private timer: ReturnType<typeof setTimeout> | undefined;

  constructor(private readonly requests: RequestState) {}

  schedule(runId: string, frame: FrameIndex): void {
    clearTimeout(this.timer);
    this.unsaved = { runId, frame };
    this.timer = setTimeout(this.flush, DELAY_MS);
  }

  /** Saves a scheduled playhead now. */
  readonly flush = (): void => {
    const { unsaved } = this;
    if (unsaved === null) return;
    clearTimeout(this.timer);
    this.unsaved = null;
    // Losing the playhead loses no part of the run, and storage problems have their own message.
    this.requests.send({ type: 'savePlayhead', ...unsaved }).catch(() => undefined);
  };
}
