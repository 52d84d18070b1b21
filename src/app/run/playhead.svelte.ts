import type { FrameData, RunInfo } from '../../worker/protocol';
import { NO_FRAMES, type FrameStore } from './frame-store';
import type { Moment } from './moment';
import type { RequestState } from './request-state.svelte';

/** How long the playhead must rest after a jump before the neighbouring frames are fetched, in ms. */
const PREFETCH_DELAY_MS = 80;
/** Playback fetches more frames when it gets this close to the last one that it has. */
const PREFETCH_FRAMES = 6;

interface Owner {
  readonly run: RunInfo | null;
  readonly lastFrame: number;
  onFrameChanged(): void;
}

/**
 * The position in a run. It counts frames, and its fraction is the progress of an animation. It changes only once its
 * frames have arrived, so there is always something to draw.
 */
export class Playhead {
  /**
   * The position that was requested last; {@link position} follows once its frames have arrived. It keeps a seek
   * whose frames arrive late from overriding a later seek.
   */
  wanted = 0;
  /** A copy of the cached frames is taken only when the position changes, so prefetched frames cause no redraw. */
  private drawn = $state.raw({
    frames: NO_FRAMES,
    position: 0,
  });

  readonly position = $derived(this.drawn.position);
  /** The frame that is shown or being animated to. */
  readonly index = $derived(Math.ceil(this.position));
  readonly moment: Moment | null = $derived.by(() => {
    const { frames, position } = this.drawn;
    const index = Math.ceil(position);
    const frame = frames.get(index);
    if (frame === undefined) return null;
    return { before: frames.get(index - 1) ?? null, frame, progress: 1 - (index - position) };
  });

  constructor(
    private readonly requests: RequestState,
    private readonly frameStore: FrameStore,
    private readonly owner: Owner,
  ) {}

  /** Draws a position whose frames the store has just been given. */
  reset(position: number): void {
    this.drawn = { frames: this.frameStore.frames, position };
    this.wanted = position;
  }

  /** Moves to a position, clamped to the run. Later calls win over earlier ones that still wait for frames. */
  async seek(position: number): Promise<void> {
    const { frameStore } = this;
    const target = Math.min(Math.max(0, position), this.owner.lastFrame);
    this.wanted = target;
    if (this.owner.run === null) return;
    const index = Math.ceil(target);
    if (!frameStore.has(index)) {
      await this.requests.attempt(() => frameStore.load(index, 1));
      if (this.wanted !== target || !frameStore.has(index)) return;
      // A drag jumps many times, and only the last jump needs its neighbours.
      setTimeout(() => {
        if (this.owner.run === null || Math.ceil(this.wanted) !== index) return;
        void this.requests.attempt(() => frameStore.load(index));
      }, PREFETCH_DELAY_MS);
    } else if (index !== this.index) {
      const ahead = Math.min(index + PREFETCH_FRAMES, this.owner.lastFrame);
      if (!frameStore.has(ahead)) void this.requests.attempt(() => frameStore.prefetch(ahead));
    }
    const moved = index !== this.index;
    const { frames } = frameStore;
    if (frames === this.drawn.frames && target === this.position) return;
    this.drawn = { frames, position: target };
    if (moved) this.owner.onFrameChanged();
  }

  /** A frame, which is fetched if necessary; null if it cannot be loaded. */
  async frameAt(index: number): Promise<FrameData | null> {
    const { frameStore } = this;
    while (!frameStore.has(index)) {
      const { contents } = frameStore;
      await this.requests.attempt(() => frameStore.load(index));
      // Frames are dropped if their contents changed while they were on their way.
      if (contents === frameStore.contents) break;
    }
    return frameStore.frames.get(index) ?? null;
  }
}
